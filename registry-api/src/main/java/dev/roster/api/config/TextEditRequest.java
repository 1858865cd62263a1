package dev.roster.api.config;

import org.jspecify.annotations.Nullable;

/**
 * Asks for the result of one edit of a text. Nothing is stored.
 *
 * @param format how the text is written; required
 * @param content the text; required
 * @param replace a replacement in its values
 */
public record TextEditRequest(@Nullable ConfigFormat format, @Nullable String content, @Nullable Replace replace) {

    /**
     * Replaces a text within values, but not within keys, comments or secrets. Case matters.
     *
     * @param value what is looked for; required
     * @param with what takes its place; required
     * @param inside whether also within a longer word or number; null for false
     */
    public record Replace(@Nullable String value, @Nullable String with, @Nullable Boolean inside) {}
}
