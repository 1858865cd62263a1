package dev.roster.console.services;

import dev.roster.api.logging.InstanceLogLevels;
import dev.roster.api.registry.HealthTree;
import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceChange;
import dev.roster.api.registry.InstanceImports;
import dev.roster.api.registry.InstanceReport;
import dev.roster.api.registry.LoadBalancingTable;
import dev.roster.api.registry.Protection;
import dev.roster.api.registry.ServiceHealth;
import dev.roster.api.registry.ServiceHistory;
import dev.roster.api.registry.ServiceInstances;
import dev.roster.api.registry.ServiceReport;
import dev.roster.api.registry.WeightedInstance;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.access.DeniedAccess;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.kubernetes.KubernetesView;
import dev.roster.console.layout.Flash;
import dev.roster.console.session.Rights;
import dev.roster.routing.Lanes;
import dev.roster.routing.RoutingRules;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The pages that show services, their instances and their subscribers. */
@Controller
@RequestMapping("/console/ns/{ns}/services")
class ServicesController {
    private static final int PAGE_SIZE = 100;

    @GetMapping
    String list(@PathVariable String ns, @RequestParam(defaultValue = "") String q,
            @RequestParam(defaultValue = "") String show, @RequestParam(defaultValue = "") String owner,
            @RequestParam(defaultValue = "") String sort, @RequestParam(required = false) @Nullable String cursor,
            Rights rights, Api api, Model model) {
        Query query = Query.NONE.with("q", q.strip()).with("show", show).with("owner", owner).with("sort", sort);
        ServiceReport report = api.ask(ApiCall.get("/namespaces/{namespace}/service-report", ns)
                .query("contains", query.get("q")).query("need", query.get("show")).query("owner", query.get("owner"))
                .query("sort", query.get("sort")).query("limit", PAGE_SIZE).query("cursor", cursor),
                ServiceReport.class);
        model.addAttribute("list", new ServiceList(query, report));
        model.addAttribute("registers", rights.maySome(Permission.REGISTER_INSTANCES, ns));
        KubernetesView.addTo(model, ns, api);
        return "console/services/list";
    }

    @GetMapping("/{service}")
    String service(@PathVariable String ns, @PathVariable String service, InstanceFilter filter,
            @RequestParam(defaultValue = "1") int page, Rights rights, Api api, Model model) {
        offer(ns, service, rights, api, model);
        if (Services.readsOnlyConfiguration(ns, service, rights)) {
            return "console/services/hidden";
        }
        // The history comes first, so that the page lists no instance whose departure it reports.
        ServiceHistory history = history(ns, service, api);
        ServiceSnapshot snapshot = ServiceSnapshot.read(ns, service, api);
        ServiceInstances found = snapshot.found();
        Protection protection = found.protection();
        InstancePage instances = InstancePage.of(found.instances(), filter, page);
        model.addAttribute("timeline", Timeline.of(history, _ -> true));
        KubernetesView.addTo(model, ns, api);
        model.addAttribute("found", found);
        model.addAttribute("denied", DeniedAccess.of(ns, service, found.instances(), rights, api));
        model.addAttribute("ignored", IgnoredSettingRow.of(found.instances()));
        nacosName(found).ifPresent(name -> model.addAttribute("nacosName", name));
        model.addAttribute("health", snapshot.health());
        Traffic traffic = Traffic.of(found.instances(), protection.threshold());
        RoutingRules rules = PublishedRules.of(ns, service, api);
        model.addAttribute("traffic", traffic).addAttribute("plan", rules.canary());
        model.addAttribute("bypassed", traffic.bypassed(found, rules));
        model.addAttribute("needed", (int) Math.ceil(protection.threshold() * protection.serving()));
        model.addAttribute("instances", instances);
        model.addAttribute("remembered", Services.remembered(ns, service, api));
        model.addAttribute("sharedFailure", InstanceRow.offeredDespite(found.instances()));
        model.addAttribute("followers", Followers.of(ns, service, lastChange(found.instances(), history), api));
        if (rights.maySome(Permission.READ_ITEMS, ns)) {
            model.addAttribute("config", ServiceItems.of(ns, service, api));
        }
        return "console/services/service";
    }

    @PostMapping("/{service}/retire")
    String retire(@PathVariable String ns, @PathVariable String service, Api api, RedirectAttributes redirect) {
        try {
            api.tell(ApiCall.post("/namespaces/{namespace}/services/{service}/retire", ns, service));
        } catch (RefusedException e) {
            if (e.status() != 409) {
                throw e;
            }
            Flash.problem(redirect, "service.retire.back", service);
            return "redirect:/console/ns/{ns}/services/{service}";
        }
        Flash.done(redirect, "service.retire.done", service);
        return "redirect:/console/ns/{ns}/services";
    }

    @GetMapping("/{service}/instances/{id}")
    String instance(@PathVariable String ns, @PathVariable String service, @PathVariable String id, Rights rights,
            Api api, Model model, HttpServletResponse response) {
        offer(ns, service, rights, api, model);
        model.addAttribute("timeline", Timeline.of(history(ns, service, api), change -> change.id().equals(id)));
        Instance instance = Services.findInstance(ns, service, id, api).orElse(null);
        if (rights.may(Permission.OPERATE_SERVICES, ns, service)) {
            model.addAttribute("ownLevels", api.ask(
                    ApiCall.get("/namespaces/{namespace}/services/{service}/instances/{id}/log-levels", ns, service,
                            id),
                    InstanceLogLevels.class));
        }
        if (instance == null) {
            response.setStatus(404);
            return "console/services/instance";
        }
        List<WeightedInstance> called = api.find(
                ApiCall.get("/namespaces/{namespace}/services/{service}/load-balancing", ns, service),
                LoadBalancingTable.class, "service-not-found").map(LoadBalancingTable::instances).orElse(List.of());
        double sum = called.stream().mapToDouble(WeightedInstance::weight).sum();
        Optional<WeightedInstance> own = called.stream().filter(each -> each.id().equals(id)).findFirst();
        InstanceReport report = Services.report(ns, service, id, api);
        HealthTree health = report.health();
        InstanceImports imports = report.imports();
        if (imports != null) {
            model.addAttribute("config", InstanceItems.of(ns, imports, api));
        } else if (rights.maySome(Permission.READ_ITEMS, ns)) {
            model.addAttribute("config", InstanceItems.search(ns, service, id, rights, api));
        }
        model.addAttribute("report", report);
        model.addAttribute("health", health == null ? null : HealthView.of(health));
        model.addAttribute("dependencies", InstanceDependencies.of(ns, service, report.lookups(), api));
        model.addAttribute("row", new InstanceRow(instance));
        model.addAttribute("denied", DeniedAccess.of(ns, service, List.of(instance), rights, api));
        model.addAttribute("ignored", IgnoredSettingRow.of(List.of(instance)));
        model.addAttribute("facts", ApplicationFacts.of(instance.metadata()));
        model.addAttribute("share", own.map(each -> sum == 0 ? 1.0 / called.size() : each.weight() / sum).orElse(0.0));
        model.addAttribute("warming", own.filter(WeightedInstance::slowStart).isPresent());
        return "console/services/instance";
    }

    @GetMapping("/{service}/subscribers")
    String subscribers(@PathVariable String ns, @PathVariable String service,
            @RequestParam(defaultValue = "") String q, Api api, Model model) {
        long revision = lastChange(Services.find(ns, service, api).map(ServiceInstances::instances).orElse(List.of()),
                history(ns, service, api));
        Followers followers = Followers.of(ns, service, revision, api);
        String needle = q.strip().toLowerCase(Locale.ROOT);
        model.addAttribute("name", service);
        model.addAttribute("revision", revision);
        model.addAttribute("shownName", Optional.ofNullable(Services.health(ns, List.of(service), api).get(service))
                .map(ServiceHealth::originalName).orElse(service));
        model.addAttribute("followers", followers);
        model.addAttribute("query", Query.NONE.with("q", q.strip()));
        model.addAttribute("rows", followers.named().stream()
                .filter(each -> String.join("\n", Objects.toString(each.name(), ""), each.caller(), each.address(),
                        Objects.toString(each.application(), ""), Objects.toString(each.protocol(), ""))
                        .toLowerCase(Locale.ROOT).contains(needle))
                .limit(PAGE_SIZE).toList());
        return "console/services/subscribers";
    }

    /** Returns group and name of a service as clients of Nacos have registered it. */
    private static Optional<String> nacosName(ServiceInstances service) {
        return service.instances().stream().map(Instance::origin).filter(Objects::nonNull)
                .map(origin -> origin.details().get("nacos.service")).filter(Objects::nonNull).findFirst();
    }

    private static ServiceHistory history(String ns, String service, Api api) {
        return api.ask(ApiCall.get("/namespaces/{namespace}/services/{service}/history", ns, service),
                ServiceHistory.class);
    }

    private static void offer(String ns, String service, Rights rights, Api api, Model model) {
        boolean edits = rights.may(Permission.OPERATE_SERVICES, ns, service);
        model.addAttribute("name", service);
        model.addAttribute("baseline", Lanes.baselineOf(service));
        model.addAttribute("edits", edits).addAttribute("logLevels",
                edits ? Services.logLevels(ns, service, api) : null);
        model.addAttribute("registers", rights.may(Permission.REGISTER_INSTANCES, ns, service));
        model.addAttribute("maintains", Services.editsAll(ns, rights));
    }

    /** The revision of the last change of an instance. Only the history knows of those that have left. */
    private static long lastChange(List<Instance> instances, ServiceHistory history) {
        return Stream.concat(instances.stream().map(Instance::revision),
                history.changes().stream().map(InstanceChange::revision)).reduce(0L, Math::max);
    }
}
