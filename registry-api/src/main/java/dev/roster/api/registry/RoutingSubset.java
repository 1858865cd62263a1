package dev.roster.api.registry;

import org.jspecify.annotations.Nullable;

/**
 * A destination of a routing rule.
 *
 * @param selector such as {@code version=2.0}; null for the instances in no other subset
 * @param percent its configured share of the rule's requests
 * @param instances how many of its instances take traffic
 */
public record RoutingSubset(@Nullable String selector, double percent, int instances) {}
