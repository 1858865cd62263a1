package dev.roster.server.backup.schedule;

import java.time.Instant;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A backup in a storage.
 *
 * @param bytes the size of its file
 * @param checked when its condition was last established, null if never
 */
public record KeptBackup(BackupName name, long bytes, Condition condition, @Nullable Instant checked) {

    /** What is known of a backup. */
    public enum Condition {

        /** It was read back, restored, and matched the original. Only such backups count. */
        VERIFIED,

        /** Its verification is running, or was never completed. */
        UNVERIFIED,

        /** It has failed a later verification. */
        DAMAGED;

        /** Returns the name used by the API, metrics and commands. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public boolean isVerified() {
        return condition == Condition.VERIFIED;
    }
}
