package dev.roster.console.flags;

import dev.roster.api.flags.FeatureFlags;
import dev.roster.client.ApiCall;
import dev.roster.client.flags.FlagSet;
import dev.roster.console.gateway.Api;
import dev.roster.console.layout.Slice;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** The flags of a namespace, and the stale ones among them. */
@Controller
class FlagListController {

    @GetMapping("/console/ns/{ns}/flags")
    String list(@PathVariable String ns, @RequestParam(defaultValue = "") String q,
            @RequestParam(defaultValue = "false") boolean stale, @RequestParam(defaultValue = "0") int from, Api api,
            Model model) {
        int offset = Math.max(0, from);
        FeatureFlags found = api.ask(ApiCall.get("/namespaces/{namespace}/flags", ns).query("q", q.strip())
                .query("stale", stale).query("offset", offset).query("limit", Slice.ROWS), FeatureFlags.class);
        model.addAttribute("found", found).addAttribute("q", q.strip()).addAttribute("stale", stale)
                .addAttribute("prefix", FlagSet.ITEM_PREFIX)
                .addAttribute("rows", new Slice<>(found.items(), offset, stale ? found.stale() : found.total()));
        return "console/flags/list";
    }
}
