package dev.roster.api.config;

/**
 * A version of an item.
 *
 * @param name the name of the item
 * @param version the number of the version
 */
public record ItemVersion(String name, long version) {}
