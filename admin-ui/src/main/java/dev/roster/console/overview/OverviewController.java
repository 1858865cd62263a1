package dev.roster.console.overview;

import dev.roster.api.cluster.ClusterSpace;
import dev.roster.api.cluster.ClusterStatus;
import dev.roster.api.kv.KeyTrees;
import dev.roster.api.kv.KeyTrees.KeyTreeSummary;
import dev.roster.api.overview.GlobalOverview;
import dev.roster.api.overview.Overview;
import dev.roster.api.overview.RecentChanges;
import dev.roster.api.security.Grant.Kind;
import dev.roster.api.security.Role;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.kubernetes.KubernetesView;
import dev.roster.console.layout.Shell;
import dev.roster.console.session.Rights;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

@Controller
class OverviewController {
    /** Of each kind; the lists of services and items have the rest. */
    private static final int LISTED = 20;
    private static final int CHANGES = 10;
    private static final int FINDINGS = 50;
    private static final int NAMESPACES = 10;

    @GetMapping("/")
    String root() {
        return "redirect:/console";
    }

    /** With an older server, goes to the namespace that was viewed last. */
    @GetMapping({"/console", "/console/"})
    String dashboard(@ModelAttribute("shell") Shell shell, Rights rights, Api api, Model model) {
        if (rights.highest() == Role.NONE) {
            return "console/overview/nothing";
        }
        Optional<GlobalOverview> all = api.askIfSupported(ApiCall.get("/overview").query("limit", NAMESPACES).query("findings", FINDINGS), GlobalOverview.class);
        if (all.isEmpty()) {
            return "redirect:/console/ns/" + shell.namespace();
        }
        model.addAttribute("all", all.get()).addAttribute("cluster", cluster(rights, api));
        model.addAttribute("findings", all.get().findings().stream().map(FindingRow::new).toList());
        ClusterSpace space = all.get().space();
        model.addAttribute("purges", space != null && space.namespaces().stream().limit(1).anyMatch(
                top -> top.historyBytes() > 0 && rights.may(Role.ADMIN, String.valueOf(top.namespace()))));
        return "console/overview/dashboard";
    }

    private static @Nullable ClusterStatus cluster(Rights rights, Api api) {
        return rights.mayEverywhere(Role.READER) ? api.ask(ApiCall.get("/cluster"), ClusterStatus.class) : null;
    }

    @GetMapping("/console/ns/{ns}")
    String overview(@PathVariable String ns, @RequestParam(defaultValue = "") String owner, Rights rights,
            Api api, Model model) {
        if (rights.highest() == Role.NONE) {
            return "console/overview/nothing";
        }
        if (!rights.enter(ns)) {
            rights.require(Role.READER, ns);
        }
        String whose = owner.isEmpty() ? null : owner;
        long keys = whose == null && rights.maySome(Role.READER, ns, Kind.KV)
                ? api.ask(ApiCall.get("/namespaces/{ns}/key-trees", ns), KeyTrees.class).trees().stream().mapToLong(KeyTreeSummary::count).sum()
                : 0;
        model.addAttribute("page", new OverviewPage(api.ask(ApiCall.get("/namespaces/{ns}/overview", ns).query("owner", whose).query("limit", LISTED), Overview.class), whose, keys,
                api.ask(ApiCall.get("/namespaces/{ns}/recent-changes", ns).query("limit", CHANGES), RecentChanges.class).changes()));
        model.addAttribute("cluster", cluster(rights, api));
        KubernetesView.addTo(model, ns, api);
        return "console/overview/overview";
    }
}
