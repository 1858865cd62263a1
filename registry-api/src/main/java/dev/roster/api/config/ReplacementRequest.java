package dev.roster.api.config;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Asks for the result of replacing a value in the items of a namespace. Nothing is stored.
 *
 * @param replace the replacement; required
 * @param after the item behind which to look; null to begin
 * @param versions the only items to take, each with its version; null for all current versions that have the value
 */
public record ReplacementRequest(TextEditRequest.@Nullable Replace replace, @Nullable String after,
        @Nullable Map<String, Long> versions) {}
