package dev.roster.server.config;

import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.history.Decision;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One version of an item, without its content.
 *
 * @param version 1 for the first; each change of the item, deletions included, makes the next one; never used twice,
 *     so the numbers jump after a restore
 * @param action what made it
 * @param format how the content is written; for a deletion, how the last one was
 * @param contentHash SHA-256 of the UTF-8 content (empty for a deletion) in lower-case hexadecimal; with secrets, of
 *     the content as first stored, whose randomized encryption prevents guessing them from the hash
 * @param restoredVersion the version that a rollback or the end of a gray release published again, null for other
 *     actions
 * @param comment null if none
 * @param publishedAt when
 * @param publishedBy the author's user name
 * @param revision store revision of the change
 */
public record ReleaseEntry(long version, Action action, DocumentFormat format, String contentHash,
        @Nullable Long restoredVersion, @Nullable String comment, Instant publishedAt, String publishedBy,
        long revision) {

    /** The author of what Roster does by itself; not a valid user name. */
    public static final String AUTOMATIC = Decision.AUTOMATIC;

    /** Revision of a version that is not in the store yet. */
    static final long NOT_YET = 0;

    /** The action that created a version. The names are persisted: add, never rename. */
    public enum Action {
        /** A document was published. */
        PUBLISHED,
        /** The document of an earlier version was published again. */
        ROLLED_BACK,
        /** The item was deleted; the version has no content. */
        DELETED,
        /** Staged by a gray release; never was the current version. */
        STAGED,
        /** A gray release was completed: the staged document was published for all clients. */
        PROMOTED
    }

    /** Returns this version as the store has it since a revision. */
    ReleaseEntry at(long storeRevision) {
        return new ReleaseEntry(version, action, format, contentHash, restoredVersion, comment, publishedAt,
                publishedBy,
                storeRevision);
    }

    ReleaseEntry withHash(String hash) {
        return new ReleaseEntry(version, action, format, hash, restoredVersion, comment, publishedAt, publishedBy,
                revision);
    }

    /** Returns whether it has ended a gray release, which may have tried a deletion. */
    boolean isPromotion() {
        return restoredVersion != null && action != Action.ROLLED_BACK;
    }
}
