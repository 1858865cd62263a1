package dev.roster.api.cluster;

import java.time.Instant;

/**
 * What a backup holds, beside what it would replace.
 *
 * @param origin whose state it is, for people: the members of the cluster that it is of
 * @param backupRevision the revision that it shows
 * @param backupTime when it was made
 * @param inBackup what it holds
 * @param inCluster what the cluster holds now
 * @param hasCaller whether it has a user with the name of the caller
 */
public record BackupContents(String origin, long backupRevision, Instant backupTime, Inventory inBackup,
        Inventory inCluster, boolean hasCaller) {}
