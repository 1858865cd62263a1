package dev.roster.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Asks for the result of one edit of a text. It names exactly one of the three edits. Nothing is stored.
 *
 * @param format how the text is written; required
 * @param content the text; required
 * @param replace a replacement in its values
 * @param merge another edit of the same text
 * @param flags an edit of a flag set
 */
public record TextEditRequest(@Nullable ConfigFormat format, @Nullable String content, @Nullable Replace replace,
        @Nullable Merge merge, @Nullable Flags flags) {

    /**
     * Adds the changes that another user has made.
     *
     * @param base the text that both began with; required
     * @param theirs the other user's text; required
     */
    public record Merge(@Nullable String base, @Nullable String theirs) {}

    /**
     * Sets or removes a field of a flag set.
     *
     * @param path the keys that lead to it, such as {@code flags} and the key of a flag; required
     * @param json its value as JSON; null removes it
     */
    public record Flags(@Nullable List<String> path, @Nullable String json) {}

    /**
     * Replaces a text within values, but not within keys, comments or secrets. Case matters.
     *
     * @param value what is looked for; required
     * @param with what takes its place; required
     * @param inside whether also within a longer word or number; null for false
     */
    public record Replace(@Nullable String value, @Nullable String with, @Nullable Boolean inside) {}
}
