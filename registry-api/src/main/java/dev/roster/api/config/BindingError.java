package dev.roster.api.config;

import org.jspecify.annotations.Nullable;

/**
 * An error that kept an application from applying part of a document.
 *
 * @param property name of the property, up to 500 characters, null if it is not about one
 * @param message what is wrong, 1 to 500 characters
 */
public record BindingError(@Nullable String property, String message) {}
