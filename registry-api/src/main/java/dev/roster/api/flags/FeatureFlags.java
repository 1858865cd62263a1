package dev.roster.api.flags;

import java.util.List;

/**
 * A part of the flags of a namespace that the caller may read.
 *
 * @param total how many flags match the filters, stale or not
 * @param stale how many of those are stale
 * @param items the requested part, by set and key
 * @param invalidSets sets with errors, which a server without flag validation has published
 */
public record FeatureFlags(int total, int stale, List<FeatureFlag> items, List<String> invalidSets) {}
