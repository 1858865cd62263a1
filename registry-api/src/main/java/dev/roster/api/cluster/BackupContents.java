package dev.roster.api.cluster;

import java.time.Instant;

/**
 * The contents of a backup, compared with the data that it would replace.
 *
 * @param origin a human-readable description of the source cluster: its members
 * @param backupRevision the revision that it shows
 * @param backupTime when it was created
 * @param inBackup what it holds
 * @param inCluster what the cluster holds now
 * @param hasCaller whether it has a user with the name of the caller
 */
public record BackupContents(String origin, long backupRevision, Instant backupTime, Inventory inBackup,
        Inventory inCluster, boolean hasCaller) {}
