package dev.roster.api.config;

import org.jspecify.annotations.Nullable;

/**
 * A property that an application cannot start without, and that only items can give it. Texts have up to 500 characters.
 *
 * @param name the property
 * @param by what needs it, such as an annotation in a bean
 * @param through the property of an item whose placeholder names it; null if it is needed whatever the items contain
 */
public record RequiredProperty(String name, String by, @Nullable String through) {}
