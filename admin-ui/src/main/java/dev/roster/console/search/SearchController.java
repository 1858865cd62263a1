package dev.roster.console.search;

import dev.roster.api.config.ConfigHit;
import dev.roster.api.overview.SearchResult;
import dev.roster.client.ApiCall;
import dev.roster.console.flags.FlagHits;
import dev.roster.console.gateway.Api;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

@Controller
class SearchController {
    /** Of each kind, below the field. */
    private static final int WHILE_TYPING = 4;

    /** The largest page that the API gives. */
    private static final int MAX_HITS = 1000;

    @GetMapping("/console/search")
    String page(@RequestParam(defaultValue = "") String q, @RequestParam(defaultValue = "") String kind,
            @RequestParam(defaultValue = "") String in, @RequestParam(defaultValue = "0") int offset,
            @RequestParam(defaultValue = "") String cursor, Api api, Model model) {
        String text = q.strip();
        if (!text.isEmpty()) {
            String only = Search.KINDS.contains(kind) ? kind : "";
            ApiCall call = call(text, Search.rows(only)).query("namespace", given(in)).query("offset", offset)
                    .query("cursor", given(cursor));
            Search search = new Search(text, only, in, offset, cursor, api.ask(call, SearchResult.class), List.of());
            model.addAttribute("search", withFlags(search, Search.rows(only), api));
        }
        return "console/search/search";
    }

    @GetMapping("/console/search/hits")
    String hits(@RequestParam String q, Api api, Model model) {
        SearchResult result = api.ask(call(q.strip(), WHILE_TYPING).query("readers", false), SearchResult.class);
        Search search = new Search(q.strip(), "", "", 0, "", result, List.of());
        // A second search at every key is only worth it if the first has found a flag.
        model.addAttribute("search", result.properties().stream().anyMatch(FlagHits::isInSet)
                ? withFlags(search, WHILE_TYPING, api)
                : search).addAttribute("most", WHILE_TYPING);
        return "console/search/palette :: palette";
    }

    /** One flag has many properties, so it takes more than a page of them to list the flags. */
    private static Search withFlags(Search search, int rows, Api api) {
        List<ConfigHit> found = search.result().properties();
        if (found.size() < search.count("properties")) {
            found = api.ask(
                    call(search.text(), MAX_HITS).query("readers", false).query("namespace", given(search.namespace()))
                            .query("cursor", given(search.cursor())),
                    SearchResult.class).properties();
        }
        return search.withFlags(found, rows, api);
    }

    private static ApiCall call(String text, int limit) {
        return ApiCall.get("/search").query("text", text).query("limit", limit);
    }

    private static @Nullable String given(String parameter) {
        return parameter.isEmpty() ? null : parameter;
    }
}
