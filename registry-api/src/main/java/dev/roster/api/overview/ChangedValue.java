package dev.roster.api.overview;

import org.jspecify.annotations.Nullable;

/**
 * A property that a version has changed. Secrets are masked, and long values are cut off.
 *
 * @param name the property
 * @param before null if it was added
 * @param after null if it was removed
 */
public record ChangedValue(String name, @Nullable String before, @Nullable String after) {}
