package dev.roster.server.rollout.routing;

import dev.roster.routing.CanaryPlan;
import dev.roster.routing.Destination;
import dev.roster.routing.InvalidRulesException;
import dev.roster.routing.Lanes;
import dev.roster.routing.Routes;
import dev.roster.routing.RoutingRule;
import dev.roster.routing.RoutingRule.Share;
import dev.roster.routing.RoutingRules;
import dev.roster.server.config.Release;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegisteredService;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads the rules and lanes of a service from the local replica. Thread-safe. */
public final class RoutingReports {
    private static final int MAX_LISTED_VERSIONS = 20;

    private final Store store;

    public RoutingReports(Store store) {
        this.store = store;
    }

    /**
     * The routing of a service at one revision.
     *
     * @param version of the item, null if there is none
     * @param error why the item is invalid, null if it is not
     * @param rules followed by one that shows the effect of canaries
     * @param routes selects the instances of a rule
     * @param lanes the instances of all lanes
     */
    public record Report(long revision, @Nullable Long version, @Nullable String error, List<RoutingRule> rules,
            Routes<RegisteredInstance> routes, List<RegisteredInstance> lanes) {}

    /** Returns the report of a service, which need not exist. */
    public Report of(Caller caller, ServiceKey key) {
        caller.require(Role.READER, key.place());
        ReadView view = store.view();
        RegistryView registry = RegistryView.withUnhealthy(view);
        RegisteredService service = new RegistryView(view).service(key);
        Release release = RoutingItems.findRelease(view, key).orElse(null);
        RoutingRules rules = RoutingRules.NONE;
        String error = null;
        try {
            rules = release == null ? rules : RoutingItems.parse(release.entry().format(), release.content());
        } catch (InvalidRulesException e) {
            error = e.getMessage();
        }
        String companion = Lanes.companionOf(key.name().value());
        return new Report(service.revision(), release == null ? null : release.entry().version(), error,
                withCanary(rules, service), RoutingItems.routes(rules, service),
                ServiceName.isValid(companion) && !key.isLanes()
                        ? registry.service(new ServiceKey(key.namespace(), new ServiceName(companion))).instances()
                        : List.of());
    }

    /** Returns the share of each version in the requests that no rule decides, before zones are preferred. */
    public static Map<String, Double> percents(ReadView view, ServiceKey key) {
        return percents(RoutingItems.find(view, key).orElse(RoutingRules.NONE), new RegistryView(view).service(key));
    }

    private static Map<String, Double> percents(RoutingRules rules, RegisteredService service) {
        Map<String, Double> percents = new TreeMap<>();
        RoutingItems.serving(service).forEach(one -> percents.put(one.labels().versionOrEmpty(), 0.0));
        for (Share<RegisteredInstance> share : RoutingItems.routes(rules, service).withoutRule()) {
            double total = share.instances().stream().mapToDouble(RegisteredInstance::weight).sum();
            share.instances().forEach(one -> percents.merge(one.labels().versionOrEmpty(),
                    share.percent() * one.weight() / total, Double::sum));
        }
        percents.replaceAll((_, percent) -> Math.round(percent * 100) / 100.0);
        return percents;
    }

    private static List<RoutingRule> withCanary(RoutingRules rules, RegisteredService service) {
        List<RoutingRule> all = new ArrayList<>(rules.rules());
        CanaryPlan plan = rules.canary();
        if (plan != null || !RoutingItems.routes(RoutingRules.NONE, service).unconditional().isEmpty()) {
            Map<String, Double> percents = new LinkedHashMap<>(plan == null ? Map.of() : Map.of(plan.version(), 0.0));
            percents.putAll(percents(rules, service));
            all.add(new RoutingRule("canary", Map.of(), List.of(), percents.entrySet().stream()
                    .filter(one -> !one.getKey().isEmpty()).limit(MAX_LISTED_VERSIONS)
                    .map(one -> new Destination(one.getKey(), List.of(), Map.of(), one.getValue())).toList(),
                    plan == null ? null : plan.sticky(), true));
        }
        return all;
    }
}
