package dev.roster.console.services;

import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceStatus;
import dev.roster.api.registry.ServiceInstances;
import dev.roster.routing.InstanceLabels;
import dev.roster.routing.KnownVersions;
import dev.roster.routing.Routes;
import dev.roster.routing.RoutingRule;
import dev.roster.routing.RoutingRule.Share;
import dev.roster.routing.RoutingRules;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * How the traffic of a service is shared, as callers do that keep to the weights.
 *
 * @param total how many instances there are
 * @param healthy how many are ready
 * @param guarded whether so few are healthy that callers are given those that are down, too
 * @param shares what each instance takes that takes any, by id; 1 in total
 * @param zones where there are such instances
 */
public record Traffic(int total, int healthy, boolean guarded, Map<String, Double> shares, Set<String> zones) {

    /**
     * Computes it.
     *
     * @param threshold share of healthy instances below which the service is protected
     */
    public static Traffic of(Collection<Instance> instances, double threshold) {
        List<Instance> healthy = instances.stream().filter(instance -> instance.status().isHealthy()).toList();
        long down = instances.stream().filter(Traffic::isOfferedWhenProtected).count();
        boolean guarded = healthy.size() < threshold * (healthy.size() + down);
        List<Instance> called = instances.stream()
                .filter(one -> (guarded ? serves(one) : one.status().isHealthy()) || isLastResort(one)).toList();
        double sum = called.stream().mapToDouble(Instance::weight).sum();
        Map<String, Double> shares = new HashMap<>();
        for (Instance instance : called) {
            // A weight of 0 means none as long as another instance has some.
            double share = sum == 0 ? 1.0 / called.size() : instance.weight() / sum;
            if (share > 0) {
                shares.put(instance.id(), share);
            }
        }
        Set<String> zones = called.stream().filter(instance -> shares.containsKey(instance.id())).map(Instance::zone)
                .filter(Objects::nonNull).collect(Collectors.toCollection(TreeSet::new));
        return new Traffic(instances.size(), healthy.size(), guarded, shares, zones);
    }

    private static boolean isLastResort(Instance instance) {
        return instance.lastResort() != null;
    }

    private static boolean serves(Instance instance) {
        // One that flaps has no weight, even while the service is protected.
        return instance.status().isHealthy() || (isOfferedWhenProtected(instance) && !instance.flapping());
    }

    private static boolean isOfferedWhenProtected(Instance instance) {
        return instance.status() == InstanceStatus.DOWN && instance.failing() == null;
    }

    /** How many instances take traffic. */
    public int taking() {
        return shares.size();
    }

    /** What an instance takes, from 0 to 1. */
    public double share(String id) {
        return shares.getOrDefault(id, 0.0);
    }

    /** Returns it with the shares that routing rules and a canary give to the requests that meet no condition. */
    public Traffic routed(ServiceInstances service, Collection<Instance> instances, RoutingRules rules) {
        Routes<Instance> routes = new Routes<>(rules, KnownVersions.of(service),
                instances.stream().filter(one -> shares.containsKey(one.id())).toList(), InstanceLabels::of);
        Map<String, Double> routed = new HashMap<>(shares);
        routed.replaceAll((_, _) -> 0.0);
        for (Share<Instance> part : rules.rules().stream().filter(RoutingRule::isUnconditional).map(routes::of)
                .filter(active -> !active.isEmpty()).findFirst().orElseGet(routes::withoutRule)) {
            double sum = part.instances().stream().mapToDouble(one -> share(one.id())).sum();
            part.instances()
                    .forEach(
                            one -> routed.merge(one.id(), part.percent() / 100.0 * share(one.id()) / sum, Double::sum));
        }
        return routed.values().stream().anyMatch(share -> share > 0)
                ? new Traffic(total, healthy, guarded, routed, zones)
                : this;
    }

    /** The ids of the instances that could take traffic, but to which routing rules and canaries send none. */
    Set<String> bypassed(ServiceInstances service, RoutingRules rules) {
        List<Instance> serving = service.instances().stream().filter(one -> shares.containsKey(one.id())).toList();
        Routes<Instance> routes = new Routes<>(rules, KnownVersions.of(service), serving, InstanceLabels::of);
        Set<String> bypassed = new HashSet<>(shares.keySet());
        Consumer<Share<Instance>> reach = share -> share.instances().forEach(one -> bypassed.remove(one.id()));
        for (RoutingRule rule : rules.rules()) {
            List<Share<Instance>> active = routes.of(rule);
            active.forEach(reach);
            if (rule.isUnconditional() && !active.isEmpty()) {
                return bypassed;
            }
        }
        routes.withoutRule().forEach(reach);
        return bypassed;
    }
}
