package dev.roster.server.rollout.routing;

import dev.roster.routing.CanaryShare;
import dev.roster.routing.InvalidRulesException;
import dev.roster.routing.Lanes;
import dev.roster.routing.RoutingRule;
import dev.roster.routing.RoutingRules;
import dev.roster.server.config.Release;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegisteredService;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.registry.ServiceKey;
import dev.roster.server.registry.ServiceName;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the rules and lanes of a service from the local replica. Thread-safe. */
public final class RoutingReports {
    private final Store store;

    public RoutingReports(Store store) {
        this.store = store;
    }

    /**
     * The routing of a service at one revision.
     *
     * @param version of the item, null if there is none
     * @param error why the item is invalid, null if it is not
     * @param rules including that of a canary
     * @param serving the instances that the rules select from
     * @param lanes the instances of all lanes
     */
    public record Report(long revision, @Nullable Long version, @Nullable String error, List<RoutingRule> rules,
            List<RegisteredInstance> serving, List<RegisteredInstance> lanes) {}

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
                rules.effective(CanaryShare.in(service.definition().metadata())),
                RoutingItems.serving(service), ServiceName.isValid(companion) && !key.isLanes()
                        ? registry.service(new ServiceKey(key.namespace(), new ServiceName(companion))).instances()
                        : List.of());
    }
}
