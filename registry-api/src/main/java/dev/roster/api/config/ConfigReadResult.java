package dev.roster.api.config;

import dev.roster.api.Problem;
import org.jspecify.annotations.Nullable;

/**
 * The response to one read of a batch.
 *
 * @param body the JSON that its operation returns; null if it was rejected
 * @param problem why it was rejected; else null
 */
public record ConfigReadResult(@Nullable Object body, @Nullable Problem problem) {}
