package dev.roster.api.config;

/**
 * The changed property because of which a start has failed.
 *
 * @param item the item that changed it, as {@code namespace/item}
 * @param property its name, up to 500 characters
 * @param reason up to 500 characters, never with a value
 */
public record StartFailure(String item, String property, String reason) {}
