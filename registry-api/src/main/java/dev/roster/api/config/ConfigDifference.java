package dev.roster.api.config;

import org.jspecify.annotations.Nullable;

/**
 * A property that differs between two configurations.
 *
 * @param name its name
 * @param from its value in the first one, null if it is absent
 * @param to its value in the other one, null if it is absent
 */
public record ConfigDifference(String name, @Nullable PropertyOrigin from, @Nullable PropertyOrigin to) {}
