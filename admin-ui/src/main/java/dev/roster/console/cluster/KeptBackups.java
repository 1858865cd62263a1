package dev.roster.console.cluster;

import dev.roster.api.cluster.BackupRun;
import dev.roster.api.cluster.BackupStatus;
import dev.roster.api.cluster.StoredBackup;
import java.time.Duration;
import java.util.List;

/**
 * The backups that a cluster keeps, as its page shows them.
 *
 * @param rows the newest few, unless all were asked for
 */
record KeptBackups(BackupStatus status, List<Row> rows) {
    private static final int FEW = 5;

    /** A backup is overdue from its time until it is verified, which is no news while that is short. */
    private static final Duration LATE = Duration.ofMinutes(10);

    record Row(StoredBackup backup, String size) {

        /** Returns the class of its mark. */
        public String mark() {
            return switch (backup.state()) {
                case "verified" -> "up";
                case "damaged" -> "down";
                default -> "starting";
            };
        }
    }

    static KeptBackups of(BackupStatus status, boolean all) {
        return new KeptBackups(status, status.backups().stream().limit(all ? Long.MAX_VALUE : FEW)
                .map(backup -> new Row(backup, Level.bytes(backup.bytes()))).toList());
    }

    /** Tells whether the last attempt has failed. */
    public boolean isFailing() {
        BackupRun run = status.lastRun();
        return run != null && run.failures() > 0;
    }

    /** Tells whether the schedule has been waiting for long. */
    public boolean isLate() {
        return status.overdue().compareTo(LATE) > 0;
    }

    /** Tells whether each member may have a place of its own. */
    public boolean isFolder() {
        return !String.valueOf(status.to()).startsWith("s3://");
    }

    /** Tells whether the server has named more than are shown. */
    public boolean isCut() {
        return rows.size() < status.backups().size();
    }
}
