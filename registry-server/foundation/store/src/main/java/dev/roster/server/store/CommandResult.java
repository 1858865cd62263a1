package dev.roster.server.store;

import dev.roster.server.store.BackupReader.BackupHeader;
import dev.roster.server.store.Command.Compact;
import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.Command.Restore;
import dev.roster.server.store.Command.RevokeLeases;
import java.time.Duration;
import java.util.List;

/** The result of a command, returned to the proposer once it is durable on a majority and applied locally. */
public sealed interface CommandResult {

    /** Returns the revision of the store after the command. */
    Revision revision();

    /** Result of a {@link Compact}. */
    record Compacted(Revision revision) implements CommandResult {}

    /** Result of a {@link GrantLease}. */
    record LeaseGranted(LeaseId id, Duration ttl, Revision revision) implements CommandResult {}

    /**
     * Result of a {@link RevokeLeases}.
     *
     * @param ids the leases that existed
     * @param revision revision after it; it is new if any key was deleted
     */
    record LeasesRevoked(List<LeaseId> ids, Revision revision) implements CommandResult {
        public LeasesRevoked {
            ids = List.copyOf(ids);
        }
    }

    /**
     * Result of a {@link Restore}.
     *
     * @param backup what was restored
     * @param revision revision after it, the oldest that is kept
     */
    record Restored(BackupHeader backup, Revision revision) implements CommandResult {}

    /**
     * Result of a {@link Txn}.
     *
     * @param succeeded whether the compares held
     * @param results one for each operation of the list that ran, in its order
     * @param revision revision after the transaction; it is new if the transaction wrote anything. Of a nested one: the
     *     revision at its end, as a read there would see it
     */
    record TxnResult(boolean succeeded, List<OperationResult> results, Revision revision)
            implements
                CommandResult,
                OperationResult {
        public TxnResult {
            results = List.copyOf(results);
        }
    }
}
