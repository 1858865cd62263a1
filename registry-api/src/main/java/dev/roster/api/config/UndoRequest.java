package dev.roster.api.config;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reverts a change set or versions, or restores an application or a namespace to a time.
 *
 * @param changeSet the change set to revert; either this, {@code versions} or {@code at}
 * @param at the time to restore
 * @param application with {@code at}: the one to restore; null for the whole namespace
 * @param preview whether to change nothing
 * @param revision that of the preview; the undo is rejected if an item has changed since
 * @param conflicts null rejects an undo that has any
 * @param restoreSecrets whether secrets get their earlier values too
 * @param enableFlags whether flags that are disabled now may be enabled
 * @param comment for the new versions
 * @param emergency why it cannot wait for review; for admins and users who are on call
 * @param versions the versions to revert, by item
 */
public record UndoRequest(@Nullable Long changeSet, @Nullable Instant at, @Nullable String application,
        @Nullable Boolean preview, @Nullable Long revision, @Nullable UndoResolution conflicts,
        @Nullable Boolean restoreSecrets,
        @Nullable Boolean enableFlags, @Nullable String comment, @Nullable String emergency,
        @Nullable Map<String, List<Long>> versions) {

    /** The most versions of one request. */
    public static final int MAX_VERSIONS = 20;
}
