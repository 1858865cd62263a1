package dev.roster.api.config;

import org.jspecify.annotations.Nullable;

/**
 * One edit of a property.
 *
 * @param action what to do; required
 * @param document the number of the document within the item; null for the one in which the property wins, among those without
 *     activation conditions, or else the first of these
 * @param name the name of the property; required
 * @param value the value, or the comment; required unless the property is deleted
 */
public record PropertyEditRequest(@Nullable Action action, @Nullable Integer document, @Nullable String name,
        @Nullable String value) {

    /** What to do; on the wire in lower case. {@code SET} changes or adds, {@code ADD} only adds. */
    public enum Action {
        SET, ADD, DELETE, COMMENT
    }
}
