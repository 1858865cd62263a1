package dev.roster.api.federation;

import org.jspecify.annotations.Nullable;

/**
 * An item of a data center that is followed.
 *
 * @param namespace its namespace there
 * @param name its name
 * @param offer its current version, null if it is deleted
 */
public record FollowedItem(String namespace, String name, @Nullable ItemOffer offer) {}
