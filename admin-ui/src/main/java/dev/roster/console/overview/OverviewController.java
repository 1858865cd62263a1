package dev.roster.console.overview;

import dev.roster.api.cluster.ClusterSpace;
import dev.roster.api.cluster.ClusterStatus;
import dev.roster.api.kv.KeyTrees.KeyTreeSummary;
import dev.roster.api.overview.GlobalOverview;
import dev.roster.api.security.Grant.Kind;
import dev.roster.api.security.Role;
import dev.roster.console.gateway.Roster;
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
    String dashboard(@ModelAttribute("shell") Shell shell, Rights rights, Roster roster, Model model) {
        if (rights.highest() == Role.NONE) {
            return "console/overview/nothing";
        }
        Optional<GlobalOverview> all = roster.globalOverview("", false, 0, NAMESPACES, FINDINGS);
        if (all.isEmpty()) {
            return "redirect:/console/ns/" + shell.namespace();
        }
        model.addAttribute("all", all.get()).addAttribute("cluster", cluster(rights, roster));
        model.addAttribute("findings", all.get().findings().stream().map(FindingRow::new).toList());
        ClusterSpace space = all.get().space();
        model.addAttribute("purges", space != null && space.namespaces().stream().limit(1).anyMatch(
                top -> top.historyBytes() > 0 && rights.may(Role.ADMIN, String.valueOf(top.namespace()))));
        return "console/overview/dashboard";
    }

    private static @Nullable ClusterStatus cluster(Rights rights, Roster roster) {
        return rights.mayEverywhere(Role.READER) ? roster.cluster() : null;
    }

    @GetMapping("/console/ns/{ns}")
    String overview(@PathVariable String ns, @RequestParam(defaultValue = "") String owner, Rights rights,
            Roster roster, Model model) {
        if (rights.highest() == Role.NONE) {
            return "console/overview/nothing";
        }
        if (!rights.enter(ns)) {
            rights.require(Role.READER, ns);
        }
        String whose = owner.isEmpty() ? null : owner;
        long keys = whose == null && rights.maySome(Role.READER, ns, Kind.KV)
                ? roster.keyTrees(ns).trees().stream().mapToLong(KeyTreeSummary::count).sum()
                : 0;
        model.addAttribute("page", new OverviewPage(roster.overview(ns, whose, LISTED), whose, keys,
                roster.recentChanges(ns, CHANGES).changes()));
        model.addAttribute("cluster", cluster(rights, roster));
        KubernetesView.addTo(model, ns, roster);
        return "console/overview/overview";
    }
}
