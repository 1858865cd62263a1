package dev.roster.api.config;

import org.jspecify.annotations.Nullable;

/**
 * The state that an application expects for a changed property.
 *
 * @param name the property, as the comparison names it
 * @param application an application that reads the item
 * @param state the expected state; unknown if its instances disagree
 * @param detail the reason, null if there is none
 */
public record PropertyForecast(String name, String application, PropertyState state, @Nullable String detail) {}
