package dev.roster.server.backup.schedule;

import java.time.Instant;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A backup in a storage.
 *
 * @param bytes the size of its file
 * @param checked when it was last found to be as its condition says, null if never
 */
public record KeptBackup(BackupName name, long bytes, Condition condition, @Nullable Instant checked) {

    /** What is known of a backup. */
    public enum Condition {

        /** It was read back, restored, and found to be what was taken. Only such backups count. */
        VERIFIED,

        /** Its verification is under way, or whoever took it did not get so far. */
        UNVERIFIED,

        /** It has failed a later verification. */
        DAMAGED;

        /** Returns how the API, metrics and commands say it. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Tells whether it counts. */
    public boolean isVerified() {
        return condition == Condition.VERIFIED;
    }
}
