package dev.roster.api.coordination;

import org.jspecify.annotations.Nullable;

/**
 * Creates a semaphore, or changes how many permits it has.
 *
 * @param limit 1 to 10,000; required
 */
public record LimitRequest(@Nullable Integer limit) {}
