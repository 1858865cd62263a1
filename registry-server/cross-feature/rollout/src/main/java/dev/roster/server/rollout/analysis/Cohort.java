package dev.roster.server.rollout.analysis;

import dev.roster.server.config.ItemKey;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The instances of a service that run the same code with the same items.
 *
 * @param version of the code; empty if it has none
 * @param items without those that do not exist
 * @param changed the items of the last change that they received while running
 */
record Cohort(String version, Map<ItemKey, Long> items, Set<ItemKey> changed) {

    boolean uses(ItemKey item, long itemVersion) {
        return items.getOrDefault(item, 0L) == itemVersion;
    }

    long memoryBytes() {
        return 400 + 2L * version.length()
                + Stream.concat(items.keySet().stream(), changed.stream())
                        .mapToLong(item -> 160L + item.toString().length()).sum();
    }
}
