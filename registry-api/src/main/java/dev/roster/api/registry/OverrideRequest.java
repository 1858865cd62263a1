package dev.roster.api.registry;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Overrides the values that an instance reports; at least one of status, weight and metadata.
 *
 * @param status the status; null leaves it to the instance
 * @param weight the weight, 0 to 10,000; null leaves it to the instance
 * @param metadata entries that are added to those of the instance; null means none
 * @param reason why, up to 200 characters; null means that none is given
 */
public record OverrideRequest(@Nullable InstanceStatus status, @Nullable Double weight,
        @Nullable Map<String, String> metadata, @Nullable String reason) {}
