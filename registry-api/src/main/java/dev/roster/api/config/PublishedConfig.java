package dev.roster.api.config;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A version that was just published: all that a {@link ConfigItem} says, and what its author should know.
 *
 * @param namespace namespace of the item
 * @param name name of the item
 * @param format how the content is written
 * @param content the whole document
 * @param version 1 for the first publication, one more for each later change, never used twice
 * @param contentHash SHA-256 of the UTF-8 content, in lower-case hexadecimal
 * @param comment why it was published, null if not said
 * @param publishedAt when, by the clock of the member that took the request
 * @param publishedBy name of the user or token owner
 * @param revision store revision of this version
 * @param hints what Spring applications take otherwise than it looks, null if nothing is
 * @param staged true if the namespace's default plan releases it in steps, as the gray release of this version; otherwise null
 */
public record PublishedConfig(String namespace, String name, ConfigFormat format, String content, long version,
        String contentHash, @Nullable String comment, Instant publishedAt, String publishedBy, long revision,
        @Nullable List<ConfigHint> hints, @Nullable Boolean staged) {
    public PublishedConfig {
        hints = hints == null || hints.isEmpty() ? null : List.copyOf(hints);
    }

    /** Creates one that all clients get at once. */
    public PublishedConfig(String namespace, String name, ConfigFormat format, String content, long version,
            String contentHash, @Nullable String comment, Instant publishedAt, String publishedBy, long revision,
            @Nullable List<ConfigHint> hints) {
        this(namespace, name, format, content, version, contentHash, comment, publishedAt, publishedBy, revision, hints,
                null);
    }

    /** Returns it as the version of a gray release. */
    public PublishedConfig asStaged() {
        return new PublishedConfig(namespace, name, format, content, version, contentHash, comment, publishedAt,
                publishedBy, revision, hints, true);
    }

    /** Adds hints to a version. */
    public static PublishedConfig of(ConfigItem item, List<ConfigHint> hints) {
        return new PublishedConfig(item.namespace(), item.name(), item.format(), item.content(), item.version(),
                item.contentHash(), item.comment(), item.publishedAt(), item.publishedBy(), item.revision(), hints);
    }
}
