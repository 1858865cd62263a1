package dev.roster.console.activity;

import dev.roster.api.overview.Activity;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.layout.Address;
import dev.roster.console.session.Rights;
import java.time.Instant;
import java.util.List;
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
    private static final List<String> TOPICS = List.of("configuration", "flags", "routing", "deployments", "instances",
            "log_levels", "reviews");

    private final ActivityRows rows;

    ActivityPageController(ActivityRows rows) {
        this.rows = rows;
    }

    @GetMapping({"/console/ns/{ns}/activity", "/console/ns/{ns}/apps/{app}/activity"})
    String list(@PathVariable String ns, @PathVariable(required = false) @Nullable String app,
            @RequestParam(defaultValue = "") String topic,
            @RequestParam(defaultValue = "") String q, @RequestParam(required = false) @Nullable Instant until,
            @RequestParam(required = false) @Nullable String cursor, @RequestParam(defaultValue = "") String range,
            Rights rights, Api api, Model model) {
        Address here = (app == null ? Address.of(ns, "activity") : Address.of(ns, "apps", app, "activity"))
                .with("topic", topic)
                .with("q", q.strip()).with("range", range);
        model.addAttribute("app", app).addAttribute("here", here).addAttribute("topics", TOPICS).addAttribute("older",
                cursor != null || until != null);
        Activity page = api.ask(ApiCall.get(ActivityRows.PATH, ns).query("application", app).query("topics", topic)
                .query("contains", q.strip())
                .query("until", until).query("before", cursor).query("limit", PAGE_SIZE), Activity.class);
        model.addAttribute("page", page).addAttribute("rows",
                page.entries().stream().map(entry -> rows.of(entry, rights, ns, app)).toList());
        model.addAttribute("requests", app == null ? null : RequestsCard.of(api, rights, ns, app, range));
        model.addAttribute("restores", app == null ? rights.may(Permission.EDIT_ALL, ns) : rights.mayUndo(ns, app));
        return "console/activity/activity";
    }
}
