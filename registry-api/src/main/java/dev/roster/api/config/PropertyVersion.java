package dev.roster.api.config;

import org.jspecify.annotations.Nullable;

/**
 * A version in which the value of a property changed. Secrets are masked, and count as changed whenever they were
 * re-encrypted.
 *
 * @param version the version of the item
 * @param change what happened; null in the oldest version that is kept, where it is not known
 * @param value the value from this version on; null if the property was deleted
 * @param previousValue the value before; null if there was none, or it is not known
 */
public record PropertyVersion(ConfigVersion version, ItemProperty.@Nullable Change change, @Nullable String value,
        @Nullable String previousValue) {}
