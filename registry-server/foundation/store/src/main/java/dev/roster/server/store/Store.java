package dev.roster.server.store;

import dev.roster.server.store.Command.CommitParts;
import dev.roster.server.store.Command.Compact;
import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.Command.Restore;
import dev.roster.server.store.Command.RevokeLeases;
import dev.roster.server.store.CommandResult.Compacted;
import dev.roster.server.store.CommandResult.LeaseGranted;
import dev.roster.server.store.CommandResult.LeasesRevoked;
import dev.roster.server.store.CommandResult.Restored;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.Lease.LeaseStatus;
import dev.roster.server.store.StoreException.LeaseExistsException;
import dev.roster.server.store.StoreException.OutcomeUnknownException;
import dev.roster.server.store.StoreException.RevisionAheadException;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import dev.roster.server.store.Watch.WatchFilter;
import dev.roster.server.store.Watch.WatchListener;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * The replicated store, as features use it. All methods are thread-safe and non-blocking.
 *
 * <p>Futures fail with a {@link StoreException}. {@link OutcomeUnknownException} means that the command may or may not
 * have been applied; every other failure means that it was not.
 */
public interface Store {

    /** Proposes a transaction. Completed once it is durable on a majority and visible in {@link #view()} here. */
    CompletableFuture<TxnResult> commit(Txn txn);

    /** Throws now if a transaction would be rejected for lack of space, so that its preparation can be saved. */
    default void requireRoom(Txn txn) {}

    /** Throws now if an upgrade is in progress and this key cannot be written yet. For work that cannot be taken back. */
    default void requireWritable(Key key) {}

    /** Like {@link #requireRoom}, but for any number of operations, and without counting them against any share. */
    default void previewRoom(List<Operation> operations) {}

    /**
     * Proposes a transaction whose parts are already staged. {@link LargeTxn} does both steps.
     *
     * @return its result, without the results of operations
     */
    CompletableFuture<TxnResult> commit(CommitParts command);

    /** Proposes a lease. Commands that one thread proposes one after another are applied in that order, if they are applied. */
    CompletableFuture<LeaseGranted> grant(GrantLease command);

    /**
     * Proposes a lease as {@link #grant(GrantLease)} does, for the command that the caller proposes next. It waits a moment for that
     * one, so that both take one entry of the log and one sync.
     */
    CompletableFuture<LeaseGranted> grantWithNext(GrantLease command);

    /**
     * Proposes a lease with a random positive id, and retries if the id is in use.
     *
     * @param ttl as in {@link GrantLease}
     * @param random generates the id; must be unpredictable if other clients must not guess the lease
     */
    default CompletableFuture<LeaseGranted> grant(Duration ttl, LongSupplier random) {
        long id = random.getAsLong() & Long.MAX_VALUE;
        return grant(new GrantLease(new LeaseId(id == 0 ? 1 : id), ttl)).exceptionallyCompose(
                error -> error instanceof LeaseExistsException || error.getCause() instanceof LeaseExistsException
                        ? grant(ttl, random)
                        : CompletableFuture.failedFuture(error));
    }

    /** Revokes leases and deletes their keys. */
    CompletableFuture<LeasesRevoked> revoke(RevokeLeases command);

    /** Discards old revisions. */
    CompletableFuture<Compacted> compact(Compact command);

    /** Replaces the entire state with a backup whose parts are already staged. */
    CompletableFuture<Restored> restore(Restore command);

    /** Returns an empty state at a revision, apart from this store. */
    StateDraft draft(Revision revision);

    /**
     * Gives leases a full time to live again. Completed once the leader has noted it.
     *
     * @return those of the ids that do not exist (any more)
     */
    CompletableFuture<Set<LeaseId>> keepAlive(Collection<LeaseId> ids);

    /** Returns what created a revision that this replica has reached. */
    RevisionCause causeOf(Revision revision);

    /** Returns a lease, if this member's replica has it. */
    Optional<Lease> findLease(LeaseId id);

    /** Returns the keys that are attached to a lease in this member's replica, in key order. */
    List<Key> keysOf(LeaseId id);

    /** Returns how many {@linkplain Lease#INSTANCE_PREFIX instances} a lease holds in this member's replica. */
    int instanceCount(LeaseId id);

    /** Returns all leases of this member's replica, ordered by id. */
    List<Lease> leases();

    /** Returns the remaining TTL and the keys of a lease; empty if it does not exist (any more). */
    CompletableFuture<Optional<LeaseStatus>> leaseStatus(LeaseId id);

    /** Returns the agreed data version, the newest that may be written. It never decreases. Features do not ask for it. */
    DataVersion dataVersion();

    /**
     * Makes the members agree on a data version. Programs that do not support it can never join again. Every member must
     * respond.
     *
     * @return completed once they agree, immediately if they already have; fails with
     *     {@link dev.roster.server.store.StoreException.DataVersionUnknownException} if a member does not support it
     */
    default CompletableFuture<Void> agreeOn(DataVersion version) {
        return agreeOn(version, false);
    }

    /** Agrees likewise, and if asked to, leaves out members that do not respond as long as a majority of the voters does. */
    CompletableFuture<Void> agreeOn(DataVersion version, boolean withoutSilent);

    /** Returns this member's replica as it is now, possibly behind others. */
    ReadView view();

    /**
     * Returns this member's replica at an earlier revision.
     *
     * @throws RevisionCompactedException if it is no longer kept
     * @throws RevisionAheadException if this replica has not reached it
     */
    ReadView viewAt(Revision revision);

    /** Returns a view that shows every command acknowledged to any client before this call. */
    CompletableFuture<ReadView> linearizableView();

    /**
     * Returns a view of at least this revision, waiting for the replica to reach it. Fails with
     * {@link RevisionAheadException} if it is a revision that no client can have seen yet.
     */
    CompletableFuture<ReadView> viewNotBefore(Revision revision);

    /** Watches all changes of ranges, as {@link #watch(List, Revision, WatchFilter, WatchListener)} does. */
    default Watch watch(List<KeyRange> ranges, Revision after, WatchListener listener) {
        return watch(ranges, after, WatchFilter.ALL, listener);
    }

    /**
     * Watches changes. Each event includes the previous value.
     *
     * @param ranges what to watch, at least one
     * @param after the last revision that the caller has seen; later changes are reported
     * @throws RevisionCompactedException if changes of these ranges after {@code after} may have been compacted
     * @throws RevisionAheadException if this replica has not reached {@code after}
     */
    Watch watch(List<KeyRange> ranges, Revision after, WatchFilter filter, WatchListener listener);

    /**
     * Opens a cursor on the history, from which the caller reads changes on its own thread.
     *
     * @param ranges what to watch, at least one
     * @param after the last revision that the caller has seen; the first read fails where {@link #watch} would
     * @param wake called when there may be something to read: at most once after each read, and not before the first.
     *     It blocks all watches, so it must only hand the read to another thread
     */
    ChangeCursor cursor(List<KeyRange> ranges, Revision after, Runnable wake);
}
