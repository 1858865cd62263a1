package dev.roster.routing;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The routing rules of a service.
 *
 * @param rules the first that matches a request and has instances decides; without one, all instances are used
 * @param canary splits the requests that no rule has decided; null if there is none
 */
public record RoutingRules(List<RoutingRule> rules, @Nullable CanaryPlan canary) {
    /** The name prefix of items with routing rules. */
    public static final String ITEM_PREFIX = "roster.routing.";

    /** No rules. */
    public static final RoutingRules NONE = new RoutingRules(List.of(), null);

    public RoutingRules {
        rules = List.copyOf(rules);
    }

    /** Returns the name of the configuration item with the rules of a service. */
    public static String itemName(String service) {
        return ITEM_PREFIX + service;
    }

    /** Returns the service whose rules an item has; empty for other items. */
    public static Optional<String> serviceOf(String item) {
        return item.startsWith(ITEM_PREFIX) ? Optional.of(item.substring(ITEM_PREFIX.length())) : Optional.empty();
    }

    /**
     * Reads a parsed YAML or JSON document.
     *
     * @throws InvalidRulesException at the first error
     */
    public static RoutingRules read(Map<?, ?> document) {
        return RulesReader.read(new Field("", document));
    }

    /** Returns the rules, followed by that of the canary at its current share. */
    public List<RoutingRule> effective(@Nullable CanaryShare share) {
        List<RoutingRule> all = new ArrayList<>(rules);
        if (canary != null) {
            all.add(canary.rule(share));
        }
        return all;
    }
}
