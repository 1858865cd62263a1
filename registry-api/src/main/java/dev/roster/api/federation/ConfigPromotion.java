package dev.roster.api.federation;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The progress of copying another data center's configuration into a namespace.
 *
 * @param from the namespace there
 * @param namespace the namespace here
 * @param changeSet id of the change set that is under way, null if none is
 * @param waiting how many items have a version that is in no change set yet, those that are held included
 * @param held the first 100 items that cannot be proposed, by name, each with the reason
 */
public record ConfigPromotion(String from, String namespace, @Nullable Long changeSet, int waiting,
        Map<String, String> held) {
    public ConfigPromotion {
        held = Collections.unmodifiableMap(new TreeMap<>(held));
    }
}
