package dev.roster.api.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The status of a cluster's automatic backups.
 *
 * @param to the destination, a folder or {@code s3://bucket/prefix}; null if the cluster keeps none
 * @param schedule when they are taken, as it was set; null if only on request
 * @param keep how many of the newest verified ones are retained; null if the cluster keeps none
 * @param keepFor the age up to which further backups are retained; null if no others are
 * @param running whether a backup is running or has been requested
 * @param lastVerified when the newest verified one was taken; null if there is none
 * @param nextRun when the next attempt begins; null without a schedule
 * @param overdue for how long the schedule has been waiting for a verified backup; zero if it is not
 * @param lastRun the last attempt; null if no member that runs remembers one
 * @param storageProblem why the storage could not be listed the last time; null if it could
 * @param listedBy the member that has listed the storage; a folder that members do not share has only what this one put there
 * @param total how many backups of this cluster the storage has
 * @param backups the newest 100 of them, the newest first
 */
public record BackupStatus(@Nullable String to, @Nullable String schedule, @Nullable Integer keep,
        @Nullable Duration keepFor, boolean running, @Nullable Instant lastVerified, @Nullable Instant nextRun,
        Duration overdue, @Nullable BackupRun lastRun, @Nullable String storageProblem, @Nullable String listedBy,
        int total,
        List<StoredBackup> backups) {

    public BackupStatus {
        backups = List.copyOf(backups);
    }
}
