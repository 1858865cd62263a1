package dev.roster.console.overview;

import dev.roster.api.cluster.ClusterSpace;
import dev.roster.api.cluster.ClusterStatus;
import dev.roster.api.cluster.ClusterUsage;
import dev.roster.api.cluster.MemberUsage;
import dev.roster.api.config.PlainPasswordList;
import dev.roster.api.kv.KeyTrees;
import dev.roster.api.kv.KeyTrees.KeyTreeSummary;
import dev.roster.api.overview.ApplicationStatus;
import dev.roster.api.overview.GlobalOverview;
import dev.roster.api.overview.Overview;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.activity.ActivityRows;
import dev.roster.console.activity.RequestsCard;
import dev.roster.console.gateway.Api;
import dev.roster.console.kubernetes.KubernetesView;
import dev.roster.console.layout.Address;
import dev.roster.console.layout.Shell;
import dev.roster.console.services.ReferenceAdoption;
import dev.roster.console.session.Rights;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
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

    private final ActivityRows activity;
    private final MessageSource messages;

    OverviewController(ActivityRows activity, MessageSource messages) {
        this.activity = activity;
        this.messages = messages;
    }

    @GetMapping({"/console", "/console/"})
    String dashboard(@ModelAttribute("shell") Shell shell, @RequestParam(defaultValue = "") String q,
            @RequestParam(defaultValue = "0") int from, Rights rights, Api api, Model model) {
        if (rights.none()) {
            return "console/overview/nothing";
        }
        GlobalOverview all = api.ask(ApiCall.get("/overview").query("limit", NAMESPACES).query("findings", FINDINGS)
                .query("applications", ApplicationTable.ROWS).query("applicationContains", q.strip())
                .query("applicationOffset", Math.max(0, from)), GlobalOverview.class);
        ClusterStatus cluster = cluster(rights, api);
        model.addAttribute("all", all).addAttribute("cluster", cluster).addAttribute("keyless",
                withoutMasterKey(cluster, api));
        model.addAttribute("findings", FindingRow.of(all.findings(), activity, rights));
        model.addAttribute("table",
                all.applications() == null
                        ? null
                        : ApplicationTable.of(all.applications(), shell.environments(), messages));
        model.addAttribute("q", q.strip());
        all.namespaces().stream().filter(one -> one.name().equals(shell.namespace())).findFirst()
                .ifPresent(one -> shell.use(one.counts()));
        ClusterSpace space = all.space();
        model.addAttribute("purges", space != null && space.namespaces().stream().limit(1).anyMatch(
                top -> top.historyBytes() > 0 && rights.may(Permission.ADMINISTER, String.valueOf(top.namespace()))));
        return "console/overview/dashboard";
    }

    private static @Nullable ClusterStatus cluster(Rights rights, Api api) {
        return rights.mayEverywhere(Permission.READ_ALL) ? api.ask(ApiCall.get("/cluster"), ClusterStatus.class) : null;
    }

    /** Counts the members that cannot decrypt secrets. The page does not wait for a stalled member, which it shows anyway. */
    private static long withoutMasterKey(@Nullable ClusterStatus cluster, Api api) {
        if (cluster == null
                || cluster.members().stream().anyMatch(one -> one.reachable() && Boolean.TRUE.equals(one.stalled()))) {
            return 0;
        }
        return api.ask(ApiCall.get("/cluster/usage"), ClusterUsage.class).members().stream()
                .filter(MemberUsage::lacksMasterKey).count();
    }

    @GetMapping("/console/ns/{ns}")
    String overview(@PathVariable String ns, @RequestParam(defaultValue = "") String owner, Rights rights,
            Api api, Model model) {
        if (rights.none()) {
            return "console/overview/nothing";
        }
        if (!rights.enter(ns)) {
            rights.require(Permission.READ_ALL, ns);
        }
        String whose = owner.isEmpty() ? null : owner;
        long keys = whose == null && rights.maySome(Permission.READ_KEYS, ns)
                ? api.ask(ApiCall.get("/namespaces/{ns}/key-trees", ns), KeyTrees.class).trees().stream()
                        .mapToLong(KeyTreeSummary::count).sum()
                : 0;
        OverviewPage page = new OverviewPage(api.ask(overviewOf(ns).query("owner", whose), Overview.class), whose,
                keys);
        model.addAttribute("page", page).addAttribute("findings", FindingRow.of(page.findings(), activity, rights));
        model.addAttribute("changes", activity.latest(api, rights, ns, null, CHANGES));
        model.addAttribute("cluster", cluster(rights, api));
        model.addAttribute("plainPasswords", whose == null && page.state().counts().items() > 0
                ? api.ask(ApiCall.get("/namespaces/{ns}/plain-passwords", ns), PlainPasswordList.class).items().size()
                : 0);
        KubernetesView.addTo(model, ns, api);
        return "console/overview/overview";
    }

    @GetMapping("/console/ns/{ns}/apps/{app}")
    String application(@PathVariable String ns, @PathVariable String app, @RequestParam(defaultValue = "") String range,
            Rights rights, Api api, Model model) {
        if (!rights.may(Permission.READ_ITEMS, ns, app)) {
            rights.require(Permission.READ_SERVICES, ns, app);
        }
        Overview state = api.ask(overviewOf(ns).query("application", app), Overview.class);
        OverviewPage page = new OverviewPage(state, null, 0);
        ApplicationStatus status = state.application();
        model.addAttribute("app", app).addAttribute("page", page).addAttribute("address", Address.of(ns, "apps", app));
        if (status != null) {
            model.addAttribute("status", status).addAttribute("cell", ApplicationTable.cell(status, messages));
            model.addAttribute("findings", FindingRow.of(page.findings(), activity, rights));
            model.addAttribute("changes", activity.latest(api, rights, ns, app, CHANGES));
            model.addAttribute("requests", RequestsCard.of(api, rights, ns, app, range));
            model.addAttribute("secrets", ReferenceAdoption.of(status, rights, api));
        }
        return "console/overview/application";
    }

    private static ApiCall overviewOf(String namespace) {
        return ApiCall.get("/namespaces/{ns}/overview", namespace).query("limit", LISTED);
    }
}
