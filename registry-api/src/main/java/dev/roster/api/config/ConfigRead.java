package dev.roster.api.config;

import org.jspecify.annotations.Nullable;

/**
 * One request in a batch of reads.
 *
 * @param method its HTTP method
 * @param target its encoded path and query below the namespace, such as {@code /configs/orders?secrets=cipher}
 * @param document the body of a check; else null
 * @param archive the body of {@code config-files}, in Base64; else null
 */
public record ConfigRead(@Nullable String method, @Nullable String target, @Nullable PublishRequest document,
        @Nullable String archive) {}
