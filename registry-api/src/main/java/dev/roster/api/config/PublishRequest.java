package dev.roster.api.config;

import org.jspecify.annotations.Nullable;

/**
 * A new version of a configuration item.
 *
 * @param format the format of the content
 * @param content the whole document, up to 1 MiB of UTF-8
 * @param comment the reason, shown in the history, up to 500 characters; null if not specified
 * @param emergency why it cannot wait for the review that the namespace requires, in one line of 1 to 200 characters;
 *     for its admins. Null if it can
 */
public record PublishRequest(@Nullable ConfigFormat format, @Nullable String content, @Nullable String comment,
        @Nullable String emergency) {

    /** Creates a request without an emergency reason, so any required review applies. */
    public PublishRequest(@Nullable ConfigFormat format, @Nullable String content, @Nullable String comment) {
        this(format, content, comment, null);
    }
}
