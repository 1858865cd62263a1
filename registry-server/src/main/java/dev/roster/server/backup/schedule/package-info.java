/**
 * Backups that are kept: put into a storage, verified by restoring them, deleted when there are enough newer ones, and taken by a
 * schedule.
 *
 * <p>{@link dev.roster.server.backup.schedule.Archive} is all that can be done with a storage, for the server and for commands alike.
 * {@link dev.roster.server.backup.schedule.BackupScheduler} decides when, and on which member. Nothing here is written into the store.
 */
@NullMarked
package dev.roster.server.backup.schedule;

import org.jspecify.annotations.NullMarked;
