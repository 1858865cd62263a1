package dev.roster.api.config;

import org.jspecify.annotations.Nullable;

/**
 * Asks for a copy of all items of a namespace.
 *
 * @param from the namespace to copy; needed
 * @param conflict what becomes of items that are there with other content; null for {@code fail}
 * @param preview whether only to tell what would be done; null for false
 * @param comment comment of the versions, to 500 characters; null if not said
 * @param changeSet title of a change set that is made of the changes instead of publishing them; null to publish
 */
public record ConfigCopyRequest(@Nullable String from, @Nullable Conflict conflict, @Nullable Boolean preview,
        @Nullable String comment, @Nullable String changeSet) {

    /** Asks for one that is published. */
    public ConfigCopyRequest(@Nullable String from, @Nullable Conflict conflict, @Nullable Boolean preview,
            @Nullable String comment) {
        this(from, conflict, preview, comment, null);
    }

    /** What becomes of items that are there with other content; on the wire in lower case. */
    public enum Conflict {
        FAIL, SKIP, NEW_VERSION, OVERWRITE
    }
}
