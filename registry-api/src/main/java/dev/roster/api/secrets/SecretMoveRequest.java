package dev.roster.api.secrets;

import org.jspecify.annotations.Nullable;

/**
 * Moves the value of a property into Roster's own store, and publishes the item with a reference in its place.
 *
 * @param item required
 * @param property required
 * @param line the property's line, if several documents of the item have it
 * @param reference such as {@code orders/db#password}; by default named after the application and the property
 * @param comment of the new version
 */
public record SecretMoveRequest(@Nullable String item, @Nullable String property, @Nullable Integer line,
        @Nullable String reference, @Nullable String comment) {}
