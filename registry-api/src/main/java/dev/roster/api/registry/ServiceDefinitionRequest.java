package dev.roster.api.registry;

import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Replaces all settings of a service.
 *
 * @param protectionThreshold share of healthy instances, 0 to 1, below which callers are given all of them; null means 0:
 *     never
 * @param owner the responsible owner, 1 to 200 characters
 * @param persistent whether it stays when it has no instance; null means false
 * @param metadata free-form key-value pairs, at most 64 entries, names up to 63 characters, values up to 1,024; null
 *     means none
 * @param selectors filters by name, for consumers that ask for a selection by its name, at most 16; null means none
 * @param slowStart the period in which a newly healthy instance ramps up to its full share of the traffic, up to 1
 *     hour; null means no slow start
 * @param flapping when its instances count as flapping; null means as for a service that is not defined
 */
public record ServiceDefinitionRequest(@Nullable Double protectionThreshold, @Nullable String owner,
        @Nullable Boolean persistent, @Nullable Map<String, String> metadata,
        @Nullable Map<String, String> selectors, @Nullable Duration slowStart, @Nullable FlapRules flapping) {}
