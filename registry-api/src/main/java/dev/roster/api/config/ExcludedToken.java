package dev.roster.api.config;

/**
 * A token that may read an item, but not its secrets.
 *
 * @param id its public id
 * @param holder its user, or its application as {@code namespace:application}
 * @param description what it is for
 */
public record ExcludedToken(String id, String holder, String description) {}
