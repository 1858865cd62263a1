package dev.roster.api.cluster;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An attempt of a cluster to take a backup into its storage.
 *
 * @param member the member that ran it
 * @param began when it began
 * @param ended when it ended
 * @param backup name of the verified backup; null if the attempt has failed
 * @param problem why it has failed, or else what has gone wrong with older backups; null if there was no problem
 * @param failures how many attempts have failed in a row, this one included
 */
public record BackupRun(String member, Instant began, Instant ended, @Nullable String backup, @Nullable String problem,
        int failures) {}
