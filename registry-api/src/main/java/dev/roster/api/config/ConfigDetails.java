package dev.roster.api.config;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Descriptive details of an item, kept separately from its versions.
 *
 * @param labels by key
 * @param owner the responsible owner, null if not specified
 * @param description what it is for, null if not specified
 * @param number incremented on each update; 0 if it was never set
 */
public record ConfigDetails(Map<String, String> labels, @Nullable String owner, @Nullable String description,
        long number) {
    public ConfigDetails {
        labels = Map.copyOf(labels);
    }
}
