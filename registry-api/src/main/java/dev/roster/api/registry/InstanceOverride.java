package dev.roster.api.registry;

import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An operator's override of the values that an instance reports.
 *
 * @param status the effective status, null when that is left to the instance
 * @param weight the effective weight, null when that is left to the instance
 * @param metadata entries that are added to those of the instance, and replace those of the same name; possibly none
 * @param reason why, possibly empty
 * @param by name of the operator
 * @param at when, by the clock of the member that received the request
 */
public record InstanceOverride(@Nullable InstanceStatus status, @Nullable Double weight, Map<String, String> metadata,
        String reason, String by, Instant at) {
    public InstanceOverride {
        metadata = metadata == null ? Map.of() : Map.copyOf(metadata);
    }
}
