package dev.roster.api.config;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How much history a namespace keeps of each item.
 *
 * @param maxVersions the maximum number of versions, deletions included
 * @param maxAge older versions are removed, except for the last two; null for no such bound
 * @param number 0 if it was never set, incremented on each update
 */
public record ConfigHistoryPolicy(int maxVersions, @Nullable Duration maxAge, long number) {}
