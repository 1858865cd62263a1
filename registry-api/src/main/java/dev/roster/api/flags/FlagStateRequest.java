package dev.roster.api.flags;

import org.jspecify.annotations.Nullable;

/**
 * Disables or enables a flag by publishing a new version of its set.
 *
 * @param enabled required
 * @param emergency why it cannot wait for a required review; for admins of the namespace
 */
public record FlagStateRequest(@Nullable Boolean enabled, @Nullable String emergency) {}
