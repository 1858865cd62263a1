package dev.roster.spring.loadbalancer;

import dev.roster.routing.InstanceLabels;
import dev.roster.routing.RoutingRule;
import dev.roster.routing.RoutingRule.Share;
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
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/** The rules of a service, resolved against one list of its instances. Thread-safe. */
final class RouteTable {
    private final List<Route> routes = new ArrayList<>();
    private final InstancePool unrouted;
    private final long salt;

    /**
     * Resolves the rules.
     *
     * @param pool makes the pool of a subset
     */
    RouteTable(String service, List<RoutingRule> rules, List<ServiceInstance> instances,
            Function<List<ServiceInstance>, InstancePool> pool) {
        this.salt = service.hashCode();
        this.unrouted = pool.apply(instances);
        // A subset whose instances all have weight 0 is drained, and counts as empty.
        List<ServiceInstance> serving = instances.stream().filter(one -> InstanceWeights.declared(one) > 0).toList();
        for (RoutingRule rule : rules) {
            List<Share<ServiceInstance>> shares = rule.activeShares(serving.isEmpty() ? instances : serving,
                    RouteTable::labels);
            if (!shares.isEmpty()) {
                routes.add(new Route(rule, shares, pool));
            }
        }
    }

    /** Returns the instances for a request. */
    InstancePool select(Function<String, @Nullable String> headers, DoubleSupplier random) {
        for (Route route : routes) {
            if (route.matches(headers)) {
                String key = route.sticky == null ? null : headers.apply(route.sticky);
                return route.at(key == null || key.isEmpty() ? random.getAsDouble() : position(key));
            }
        }
        return unrouted;
    }

    /** FNV-1a with a final mix. Never change it: callers of all versions must send a key to the same subset. */
    private double position(String key) {
        long hash = salt;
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

        Route(RoutingRule rule, List<Share<ServiceInstance>> shares,
                Function<List<ServiceInstance>, InstancePool> pool) {
            // HttpHeaders converts a name to lower case for each lookup, which copies it unless it is so already.
            required = rule.headers().entrySet().stream()
                    .map(header -> new Header(header.getKey().toLowerCase(Locale.ROOT), Set.copyOf(header.getValue())))
                    .toArray(Header[]::new);
            sticky = rule.sticky() == null ? null : rule.sticky().toLowerCase(Locale.ROOT);
            pools = shares.stream().map(Share::instances).map(pool).toArray(InstancePool[]::new);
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
