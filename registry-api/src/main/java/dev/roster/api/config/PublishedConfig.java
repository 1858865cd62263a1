package dev.roster.api.config;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A version that was just published: the fields of a {@link ConfigItem}, and hints for its author.
 *
 * @param namespace namespace of the item
 * @param name name of the item
 * @param format the format of the content
 * @param content the whole document
 * @param version 1 for the first publication, incremented on each change, never reused
 * @param contentHash SHA-256 of the UTF-8 content, in lower-case hexadecimal
 * @param comment why it was published, null if not specified
 * @param publishedAt when, by the clock of the member that received the request
 * @param publishedBy name of the user or token owner
 * @param revision store revision of this version
 * @param hints content that Spring applications interpret unexpectedly, null if there is none
 * @param staged true if the namespace's default plan releases it in steps, as the gray release of this version; otherwise null
 * @param kept the secrets and disabled flags that stay as they are, null if there are none
 * @param warning in English, if a rollback brings back values that were rejected, failed or undone
 */
public record PublishedConfig(String namespace, String name, ConfigFormat format, String content, long version,
        String contentHash, @Nullable String comment, Instant publishedAt, String publishedBy, long revision,
        @Nullable List<ConfigHint> hints, @Nullable Boolean staged, @Nullable List<UndoNote> kept,
        @Nullable String warning) {
    public PublishedConfig {
        hints = hints == null || hints.isEmpty() ? null : List.copyOf(hints);
    }

    /** Returns it as the version of a gray release. */
    public PublishedConfig asStaged() {
        return new PublishedConfig(namespace, name, format, content, version, contentHash, comment, publishedAt,
                publishedBy, revision, hints, true, kept, warning);
    }

    /** Returns it with a warning. */
    public PublishedConfig withWarning(@Nullable String text) {
        return new PublishedConfig(namespace, name, format, content, version, contentHash, comment, publishedAt,
                publishedBy, revision, hints, staged, kept, text);
    }

    /** Adds hints to a version. */
    public static PublishedConfig of(ConfigItem item, List<ConfigHint> hints, List<UndoNote> kept) {
        return new PublishedConfig(item.namespace(), item.name(), item.format(), item.content(), item.version(),
                item.contentHash(), item.comment(), item.publishedAt(), item.publishedBy(), item.revision(), hints,
                null, kept.isEmpty() ? null : kept, null);
    }
}
