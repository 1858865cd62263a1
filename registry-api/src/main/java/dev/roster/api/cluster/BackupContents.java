package dev.roster.api.cluster;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a backup, compared with the data that it would replace.
 *
 * @param origin a human-readable description of the source cluster: its members
 * @param backupRevision the revision that it shows
 * @param backupTime when it was created
 * @param inBackup what it holds
 * @param inCluster what the cluster holds now
 * @param hasCaller whether it has a user with the name of the caller
 * @param own whether it is of this cluster, so that access, stops, change sets and the audit log stay; null from servers before 0.4.0
 * @param missingMasterKeys the ids of the master keys that its secrets need and the server lacks
 */
public record BackupContents(String origin, long backupRevision, Instant backupTime, Inventory inBackup,
        Inventory inCluster, boolean hasCaller, @Nullable Boolean own, @Nullable List<String> missingMasterKeys) {}
