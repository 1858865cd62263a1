package dev.roster.api.config;

import org.jspecify.annotations.Nullable;

/**
 * Records the later review of a version that was published without review.
 *
 * @param comment the reviewer's comment, up to 500 characters; null if nothing
 */
public record ReviewRequest(@Nullable String comment) {}
