package dev.roster.console.flags;

import org.jspecify.annotations.Nullable;

/**
 * A flag in two versions of its set, as sentences.
 *
 * @param flag its key
 * @param before null if it was added
 * @param after null if it was removed
 */
public record FlagChange(String flag, @Nullable String before, @Nullable String after) {}
