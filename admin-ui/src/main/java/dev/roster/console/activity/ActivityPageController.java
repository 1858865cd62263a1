package dev.roster.console.activity;

import dev.roster.api.overview.Activity;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.layout.Address;
import dev.roster.console.layout.Moments;
import dev.roster.console.session.Rights;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** The timeline, with filters and paging. */
@Controller
class ActivityPageController {
    private static final int PAGE_SIZE = 25;

    private final ActivityRows rows;
    private final Moments moments;

    ActivityPageController(ActivityRows rows, Moments moments) {
        this.moments = moments;
        this.rows = rows;
    }

    @GetMapping({"/console/ns/{ns}/activity", "/console/ns/{ns}/apps/{app}/activity"})
    String list(@PathVariable String ns, @PathVariable(required = false) @Nullable String app,
            @RequestParam Map<String, String> sent, @RequestParam(required = false) @Nullable Instant until,
            Rights rights, Api api, Model model) {
        Address here = (app == null ? Address.of(ns, "activity") : Address.of(ns, "apps", app, "activity"))
                .withSent(sent, "topic", "q", "by", "property", "when", "from", "to", "range");
        model.addAttribute("app", app).addAttribute("here", here)
                .addAttribute("older", sent.containsKey("cursor") || until != null);
        Activity page = api.ask(ApiCall.get(ActivityRows.PATH, ns).query("application", app)
                .query("topics", here.value("topic")).query("contains", here.value("q")).query("by", here.value("by"))
                .query("property", here.value("property")).query("since", moments.start(here))
                .query("until", until == null ? moments.parse(here.value("to")).orElse(null) : until)
                .query("before", sent.get("cursor")).query("limit", PAGE_SIZE), Activity.class);
        model.addAttribute("page", page).addAttribute("rows",
                page.entries().stream().map(entry -> rows.of(entry, rights, ns, app)).toList());
        model.addAttribute("requests", app == null ? null : RequestsCard.of(api, rights, ns, app, here.value("range")));
        model.addAttribute("restores", app == null ? rights.may(Permission.EDIT_ALL, ns) : rights.mayUndo(ns, app));
        return "console/activity/activity";
    }
}
