package dev.roster.api.config;

/**
 * A label of items.
 *
 * @param key its key
 * @param value its value
 * @param items how many items have it
 */
public record LabelCount(String key, String value, int items) {}
