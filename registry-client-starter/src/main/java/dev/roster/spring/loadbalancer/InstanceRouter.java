package dev.roster.spring.loadbalancer;

import dev.roster.routing.KnownVersions;
import dev.roster.routing.RoutingRules;
import java.util.List;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/** Narrows the instances of a service for a request: by required tags, routing rules, ejections and zone. Thread-safe. */
final class InstanceRouter {
    private final String service;
    private final PreferredInstances preferred;
    private final ServiceRules rules;
    private final Supplier<KnownVersions> canary;
    private final UnaryOperator<List<ServiceInstance>> notEjected;
    private final String caller;
    private final DoubleSupplier random;
    private volatile @Nullable Resolved last;

    private record Resolved(List<ServiceInstance> instances, RoutingRules rules, KnownVersions versions,
            RouteTable table) {}

    /**
     * Creates a router.
     *
     * @param canary read again when the list of instances is a new one, as after any change of the service
     * @param notEjected removes ejected instances from a subset
     * @param caller the name of this application
     */
    InstanceRouter(String service, PreferredInstances preferred, ServiceRules rules, Supplier<KnownVersions> canary,
            UnaryOperator<List<ServiceInstance>> notEjected, String caller, DoubleSupplier random) {
        this.service = service;
        this.preferred = preferred;
        this.rules = rules;
        this.canary = canary;
        this.notEjected = notEjected;
        this.caller = caller;
        this.random = random;
    }

    /**
     * Returns the instances for a request.
     *
     * @param reachable removes the instances that the caller cannot connect to
     * @param failed the instance of the previous attempt, which a retry avoids; null for a first attempt
     */
    List<ServiceInstance> select(List<ServiceInstance> all, Function<String, @Nullable String> headers,
            UnaryOperator<List<ServiceInstance>> reachable, @Nullable ServiceInstance failed) {
        return table(all).select(headers, random, subset -> without(failed, reachable.apply(notEjected.apply(subset))),
                failed != null);
    }

    private static List<ServiceInstance> without(@Nullable ServiceInstance failed, List<ServiceInstance> subset) {
        return failed == null
                ? subset
                : subset.stream()
                        .filter(one -> one.getPort() != failed.getPort() || !one.getHost().equals(failed.getHost()))
                        .toList();
    }

    @SuppressWarnings("ReferenceEquality") // Callers pass the same list until the service changes
    private RouteTable table(List<ServiceInstance> all) {
        Resolved known = last;
        RoutingRules current = rules.current();
        if (known != null && known.rules == current && known.instances == all) {
            return known.table;
        }
        KnownVersions versions = canary.get();
        // Without LoadBalancer's cache every list is new, and the pools must still keep their turns.
        RouteTable table = known != null && known.rules == current && known.versions.equals(versions)
                && known.instances.equals(all)
                        ? known.table
                        : new RouteTable(service, new RoutingRules(current.rules().stream()
                                .filter(rule -> rule.callers().isEmpty() || rule.callers().contains(caller)).toList(),
                                current.canary()), versions, preferred.tagged(all), preferred);
        last = new Resolved(all, current, versions, table);
        return table;
    }
}
