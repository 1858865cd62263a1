package dev.roster.api.coordination;

import org.jspecify.annotations.Nullable;

/**
 * Replaces the published value of a claim.
 *
 * @param value at most 4,096 characters; required
 */
public record ValueRequest(@Nullable String value) {}
