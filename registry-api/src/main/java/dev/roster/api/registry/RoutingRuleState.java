package dev.roster.api.registry;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A routing rule with the instances that it selects now.
 *
 * @param name null if it has none
 * @param headers required request headers, each with the values that match
 * @param callers the applications that it applies to; empty for all
 * @param sticky the header that keeps a user on one subset, or null
 * @param fallback whether the share of an empty subset goes to other instances
 * @param subsets where the requests go
 */
public record RoutingRuleState(@Nullable String name, Map<String, List<String>> headers, List<String> callers,
        @Nullable String sticky, boolean fallback, List<RoutingSubset> subsets) {

    public RoutingRuleState {
        headers = Collections.unmodifiableMap(new TreeMap<>(headers));
        callers = List.copyOf(callers);
        subsets = List.copyOf(subsets);
    }
}
