package dev.roster.api.config;

import org.jspecify.annotations.Nullable;

/**
 * Creates a change set.
 *
 * @param title what it is about, 1 to 200 characters
 * @param description further details, up to 4,000 characters; null if nothing
 */
public record ChangeSetRequest(@Nullable String title, @Nullable String description) {}
