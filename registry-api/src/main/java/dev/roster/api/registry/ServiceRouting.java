package dev.roster.api.registry;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The routing rules and lanes of a service.
 *
 * @param item name of the configuration item for the rules
 * @param version its published version, null if there is no such item
 * @param error why that version is invalid, null if it is not
 * @param rules in the order in which they are tried
 * @param lanes up to 200 instances of lanes, ordered by lane
 * @param laneInstances how many there are
 * @param otherCallers up to 200 subscribers that do not watch the rules
 */
public record ServiceRouting(String item, @Nullable Long version, @Nullable String error, List<RoutingRuleState> rules,
        List<Instance> lanes, int laneInstances, ServiceSubscribers otherCallers) {

    public ServiceRouting {
        rules = List.copyOf(rules);
        lanes = List.copyOf(lanes);
    }
}
