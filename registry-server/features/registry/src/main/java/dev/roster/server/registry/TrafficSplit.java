package dev.roster.server.registry;

import dev.roster.routing.RoutingRule.Share;
import dev.roster.server.registry.instance.Traits;
import dev.roster.server.registry.name.InstanceKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** How a service's routing rules divide the requests that meet no condition. Immutable. */
@FunctionalInterface
public interface TrafficSplit {

    /** Returns the subsets that get requests; none if no rule applies. */
    List<Share<RegisteredInstance>> shares(ServiceDefinition definition, List<RegisteredInstance> serving);

    /**
     * Returns the instances with weights that give each subset its share, for callers that know no rules. The weights are
     * whole numbers, since most protocols have no others, and add up to about {@link Traits#MAX_WEIGHT}.
     */
    default List<RegisteredInstance> weigh(ServiceDefinition definition, List<RegisteredInstance> all) {
        Protection protection = Protection.of(definition, all);
        Predicate<RegisteredInstance> serves = one -> protection.lets(one.status()) && one.weight() > 0;
        Map<InstanceKey, Double> percents = new HashMap<>();
        for (Share<RegisteredInstance> share : shares(definition, all.stream().filter(serves).toList())) {
            double total = share.instances().stream().mapToDouble(RegisteredInstance::weight).sum();
            share.instances()
                    .forEach(one -> percents.merge(one.key(), share.percent() * one.weight() / total, Double::sum));
        }
        return percents.isEmpty() ? all : all.stream().map(one -> {
            Double percent = percents.get(one.key());
            long weight = percent == null
                    ? 0
                    : Math.clamp(Math.round(percent * Traits.MAX_WEIGHT / 100), 1, Traits.MAX_WEIGHT);
            return serves.test(one) ? one.shownWithWeight((double) weight) : one;
        }).toList();
    }
}
