package dev.roster.spring.loadbalancer;

import dev.roster.routing.CanaryPlan;
import dev.roster.routing.InstanceLabels;
import dev.roster.routing.KnownVersions;
import dev.roster.routing.Routes;
import dev.roster.routing.RoutingRule;
import dev.roster.routing.RoutingRule.Share;
import dev.roster.routing.RoutingRules;
import dev.roster.spring.discovery.InstanceMetadata;
import dev.roster.spring.discovery.RosterServiceInstance;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/** The rules of a service, resolved against one list of its instances. Thread-safe. */
final class RouteTable {
    private final String service;
    private final RoutingRules rules;
    private final KnownVersions known;
    private final PreferredInstances preferred;
    private final List<Route> routes = new ArrayList<>();
    private final Route unrouted;
    private final List<ServiceInstance> serving;
    private final List<ServiceInstance> substitutes;
    private final boolean judging;
    private volatile @Nullable RouteTable lastReduced;

    RouteTable(String service, RoutingRules rules, KnownVersions known, List<ServiceInstance> instances,
            PreferredInstances preferred) {
        this.service = service;
        this.rules = rules;
        this.known = known;
        this.preferred = preferred;
        // Instances with weight 0 are drained, and the last resort.
        List<ServiceInstance> weighted = instances.stream().filter(one -> InstanceWeights.declared(one) > 0).toList();
        this.serving = weighted.isEmpty() ? instances : weighted;
        Routes<ServiceInstance> resolved = new Routes<>(rules, known, serving, RouteTable::labels);
        for (RoutingRule rule : rules.rules()) {
            List<Share<ServiceInstance>> shares = resolved.of(rule);
            if (!shares.isEmpty()) {
                routes.add(new Route(rule, shares, preferred));
            }
        }
        CanaryPlan plan = rules.canary();
        this.unrouted = new Route(
                new RoutingRule(null, Map.of(), List.of(), List.of(), plan == null ? null : plan.sticky(), true),
                resolved.withoutRule(), preferred);
        this.substitutes = resolved.substitutes();
        this.judging = resolved.isJudging();
    }

    /**
     * Returns the instances for a request. If none of its subset is usable, it is routed as if those did not exist.
     *
     * @param usable removes the instances that are ejected, or have just failed this request
     * @param retry whether the request has failed before. Only then does it leave a side of a running canary, whose
     *     analysis must see the failures
     */
    @SuppressWarnings("ReferenceEquality")
    List<ServiceInstance> select(Function<String, @Nullable String> headers, DoubleSupplier random,
            UnaryOperator<List<ServiceInstance>> usable, boolean retry) {
        Route route = routeOf(headers);
        String key = route.sticky == null ? null : headers.apply(route.sticky);
        InstancePool pool = route.pools.length == 1
                ? route.pools[0]
                : route.at(key == null || key.isEmpty() ? random.getAsDouble() : position(key));
        List<ServiceInstance> left = usable.apply(pool.ofAllZones());
        if (left.size() == pool.ofAllZones().size()) {
            return pool;
        }
        if (!left.isEmpty()) {
            return preferred.nearest(left);
        }
        if (!route.fallback || (judging && route == unrouted && !retry)) {
            return pool;
        }
        List<ServiceInstance> others = reducedTo(usable.apply(substitutes)).select(headers, random,
                UnaryOperator.identity(), retry);
        return others.isEmpty() ? pool : others;
    }

    private Route routeOf(Function<String, @Nullable String> headers) {
        for (Route route : routes) {
            if (route.matches(headers)) {
                return route;
            }
        }
        return unrouted;
    }

    private RouteTable reducedTo(List<ServiceInstance> instances) {
        RouteTable table = lastReduced;
        if (table == null || !table.serving.equals(instances)) {
            table = new RouteTable(service, rules, known, instances, preferred);
            lastReduced = table;
        }
        return table;
    }

    /** FNV-1a with a final mix. Never change it: callers of all versions must send a key to the same subset. */
    private double position(String key) {
        long hash = service.hashCode();
        for (int i = 0; i < key.length(); i++) {
            hash = (hash ^ key.charAt(i)) * 0x100000001b3L;
        }
        hash = (hash ^ (hash >>> 33)) * 0xff51afd7ed558ccdL;
        hash = (hash ^ (hash >>> 33)) * 0xc4ceb9fe1a85ec53L;
        return (hash >>> 11) * 0x1p-53;
    }

    private static InstanceLabels labels(ServiceInstance instance) {
        return instance instanceof RosterServiceInstance ours
                ? ours.labels()
                : new InstanceLabels(null, InstanceMetadata.tags(instance),
                        Objects.requireNonNullElse(instance.getMetadata(), Map.of()));
    }

    private record Header(String name, Set<String> values) {}

    private static final class Route {
        private final Header[] required;
        private final @Nullable String sticky;
        private final InstancePool[] pools;
        private final double[] ends;
        private final boolean fallback;

        Route(RoutingRule rule, List<Share<ServiceInstance>> shares,
                PreferredInstances preferred) {
            fallback = rule.fallback();
            // HttpHeaders converts a name to lower case for each lookup, which copies it unless it is so already.
            required = rule.headers().entrySet().stream()
                    .map(header -> new Header(header.getKey().toLowerCase(Locale.ROOT), Set.copyOf(header.getValue())))
                    .toArray(Header[]::new);
            sticky = rule.sticky() == null ? null : rule.sticky().toLowerCase(Locale.ROOT);
            pools = shares.stream().map(Share::instances)
                    .map(subset -> new InstancePool(preferred.nearest(subset), subset)).toArray(InstancePool[]::new);
            ends = shares.stream().mapToDouble(Share::percent).toArray();
            for (int i = 1; i < ends.length; i++) {
                ends[i] += ends[i - 1];
            }
        }

        boolean matches(Function<String, @Nullable String> headers) {
            for (Header header : required) {
                String value = headers.apply(header.name);
                if (value == null || !header.values.contains(value)) {
                    return false;
                }
            }
            return true;
        }

        /** Returns the pool at a position from 0 to 1. */
        InstancePool at(double position) {
            int last = ends.length - 1;
            int i = 0;
            while (i < last && position * ends[last] >= ends[i]) {
                i++;
            }
            return pools[i];
        }
    }
}
