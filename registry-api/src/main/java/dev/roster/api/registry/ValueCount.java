package dev.roster.api.registry;

/**
 * The number of occurrences of a value.
 *
 * @param value the value
 * @param count how many
 */
public record ValueCount(String value, int count) {}
