package dev.roster.api.config;

import org.jspecify.annotations.Nullable;

/**
 * Asks to publish the content of an earlier version again, as a new version.
 *
 * @param toVersion the version whose content to restore
 * @param comment why, up to 500 characters; null if not specified
 * @param emergency why it cannot wait for the review that the namespace requires, in one line of 1 to 200 characters;
 *     for its admins. Null if it can
 * @param restoreSecrets whether secrets get their earlier values too
 * @param enableFlags whether flags that are disabled now may be enabled
 * @param preview whether to return the result without publishing it
 */
public record RollbackRequest(@Nullable Long toVersion, @Nullable String comment, @Nullable String emergency,
        @Nullable Boolean restoreSecrets, @Nullable Boolean enableFlags, @Nullable Boolean preview) {
    /** Creates a request that keeps current secrets and disabled flags. */
    public RollbackRequest(@Nullable Long toVersion, @Nullable String comment, @Nullable String emergency) {
        this(toVersion, comment, emergency, null, null, null);
    }
}
