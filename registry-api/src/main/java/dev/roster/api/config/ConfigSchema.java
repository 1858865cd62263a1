package dev.roster.api.config;

/**
 * The schema of an item.
 *
 * @param schema the JSON Schema, empty if there is none
 * @param number incremented on each update; 0 if it was never set
 */
public record ConfigSchema(String schema, long number) {}
