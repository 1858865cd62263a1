package dev.roster.routing;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The routing rules of a service.
 *
 * @param rules the first that matches a request and has instances decides; without one, all instances are used
 */
public record RoutingRules(List<RoutingRule> rules) {
    /** What the names of items with rules begin with. */
    public static final String ITEM_PREFIX = "roster.routing.";

    /** No rules. */
    public static final RoutingRules NONE = new RoutingRules(List.of());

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

    /** Returns these rules followed by another. */
    public RoutingRules plus(RoutingRule last) {
        List<RoutingRule> all = new ArrayList<>(rules);
        all.add(last);
        return new RoutingRules(all);
    }
}
