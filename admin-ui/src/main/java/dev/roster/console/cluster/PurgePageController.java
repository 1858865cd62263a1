package dev.roster.console.cluster;

import dev.roster.api.config.ConfigHistoryPolicy;
import dev.roster.api.config.HistoryPurge;
import dev.roster.api.config.PurgedVersions;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.layout.Flash;
import dev.roster.console.session.Rights;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Purges the history of a namespace, after a preview. */
@Controller
@RequestMapping("/console/ns/{ns}/rules/purge")
class PurgePageController {
    private static final String PURGE = "/namespaces/{namespace}/history-purge";

    /** @param listed stands for the versions in the form, which has no room for all their numbers */
    record Row(PurgedVersions item, String size, String listed) {}

    @GetMapping
    String preview(@PathVariable String ns, @RequestParam(defaultValue = "false") boolean deleted, Rights rights,
            Api api,
            Model model) {
        rights.require(Permission.ADMINISTER, ns);
        HistoryPurge preview = preview(ns, deleted, api);
        model.addAttribute("policy",
                api.ask(ApiCall.get("/namespaces/{namespace}/history-policy", ns), ConfigHistoryPolicy.class));
        model.addAttribute("deleted", deleted).addAttribute("more", Boolean.TRUE.equals(preview.more()));
        model.addAttribute("rows", items(preview).stream()
                .map(item -> new Row(item, Level.bytes(bytes(item)), mark(item, versions(item).size()))).toList());
        model.addAttribute("count", count(preview))
                .addAttribute("size", Level.bytes(items(preview).stream().mapToLong(PurgePageController::bytes).sum()));
        return "console/cluster/purge";
    }

    @PostMapping
    String purge(@PathVariable String ns, @RequestParam(defaultValue = "false") boolean deleted,
            @RequestParam(defaultValue = "") Set<String> listed, Api api, RedirectAttributes redirect) {
        List<PurgedVersions> seen = items(preview(ns, deleted, api)).stream()
                .flatMap(item -> seen(item, listed).stream()).toList();
        HistoryPurge done = api.ask(ApiCall.post(PURGE, ns).body(new HistoryPurge(deleted, seen, null)),
                HistoryPurge.class);
        Flash.done(redirect, "purge.done", count(done));
        redirect.addAttribute("deleted", deleted);
        return "redirect:/console/ns/{ns}/rules/purge";
    }

    /** Returns the versions up to the last that the user saw, if there are as many as then. */
    private static Optional<PurgedVersions> seen(PurgedVersions item, Set<String> listed) {
        return IntStream.rangeClosed(1, versions(item).size()).filter(count -> listed.contains(mark(item, count)))
                .mapToObj(count -> new PurgedVersions(item.item(), versions(item).subList(0, count), null)).findFirst();
    }

    private static String mark(PurgedVersions item, int count) {
        return item.item() + " " + count + " " + versions(item).get(count - 1);
    }

    private static HistoryPurge preview(String ns, boolean deleted, Api api) {
        return api.ask(ApiCall.get(PURGE, ns).query("deletedItems", deleted), HistoryPurge.class);
    }

    private static int count(HistoryPurge purge) {
        return items(purge).stream().mapToInt(item -> versions(item).size()).sum();
    }

    private static List<PurgedVersions> items(HistoryPurge purge) {
        return Objects.requireNonNullElse(purge.items(), List.of());
    }

    private static List<Long> versions(PurgedVersions item) {
        return Objects.requireNonNullElse(item.versions(), List.of());
    }

    private static long bytes(PurgedVersions item) {
        return Objects.requireNonNullElse(item.bytes(), 0L);
    }
}
