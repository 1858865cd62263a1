package dev.roster.console.search;

import dev.roster.api.overview.SearchResult;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

@Controller
class SearchController {
    /** Of each kind, below the field. */
    private static final int WHILE_TYPING = 4;

    @GetMapping("/console/search")
    String page(@RequestParam(defaultValue = "") String q, @RequestParam(defaultValue = "") String kind,
            @RequestParam(defaultValue = "") String in, @RequestParam(defaultValue = "0") int offset,
            @RequestParam(defaultValue = "") String cursor, Api api, Model model) {
        String text = q.strip();
        if (!text.isEmpty()) {
            String only = Search.KINDS.contains(kind) ? kind : "";
            ApiCall call = call(text, Search.rows(only)).query("namespace", given(in)).query("offset", offset)
                    .query("cursor", given(cursor));
            model.addAttribute("search", new Search(text, only, in, offset, cursor, api.ask(call, SearchResult.class)));
        }
        return "console/search/search";
    }

    @GetMapping("/console/search/hits")
    String hits(@RequestParam String q, Api api, Model model) {
        SearchResult result = api.ask(call(q.strip(), WHILE_TYPING), SearchResult.class);
        model.addAttribute("search", new Search(q.strip(), "", "", 0, "", result));
        return "console/search/palette :: palette";
    }

    private static ApiCall call(String text, int limit) {
        return ApiCall.get("/search").query("text", text).query("limit", limit);
    }

    private static @Nullable String given(String parameter) {
        return parameter.isEmpty() ? null : parameter;
    }
}
