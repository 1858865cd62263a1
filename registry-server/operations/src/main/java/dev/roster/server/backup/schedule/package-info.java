/**
 * Scheduled backups: written to a storage, verified by a test restore, and deleted by a retention policy.
 *
 * <p>{@link dev.roster.server.backup.schedule.Archive} has all storage operations, for both the server and the CLI.
 * {@link dev.roster.server.backup.schedule.BackupScheduler} decides when and on which member a backup runs. Nothing
 * here writes to the store.
 */
@NullMarked
package dev.roster.server.backup.schedule;

import org.jspecify.annotations.NullMarked;
