package dev.roster.api.cluster;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What was restored.
 *
 * @param origin a human-readable description of the backup's source cluster: its members
 * @param backupRevision the revision that the backup showed
 * @param backupTime when it was created
 * @param revision the revision of the store now, greater than any before
 * @param own as in {@link BackupContents}
 * @param replacedState the backup of the state before, on the member that took the request
 */
public record RestoreResult(String origin, long backupRevision, Instant backupTime, long revision,
        @Nullable Boolean own, @Nullable String replacedState) {}
