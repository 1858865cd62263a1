package dev.roster.api.config;

import org.jspecify.annotations.Nullable;

/**
 * Asks for a copy of all items of a namespace.
 *
 * @param from the namespace to copy; required
 * @param conflict what to do with items that exist with different content; null for {@code fail}
 * @param preview whether only to report what would be done; null for false
 * @param comment comment of the versions, up to 500 characters; null if not specified
 * @param changeSet title of a change set that is made of the changes instead of publishing them; null to publish
 */
public record ConfigCopyRequest(@Nullable String from, @Nullable Conflict conflict, @Nullable Boolean preview,
        @Nullable String comment, @Nullable String changeSet) {

    /** What to do with items that exist with different content; on the wire in lower case. */
    public enum Conflict {
        FAIL, SKIP, NEW_VERSION, OVERWRITE
    }
}
