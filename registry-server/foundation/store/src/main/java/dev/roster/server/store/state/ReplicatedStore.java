package dev.roster.server.store.state;

import dev.roster.server.store.ChangeCursor;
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
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Lease;
import dev.roster.server.store.Lease.LeaseStatus;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.RevisionCause;
import dev.roster.server.store.StateDraft;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.RevisionAheadException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Watch;
import dev.roster.server.store.Watch.WatchFilter;
import dev.roster.server.store.Watch.WatchListener;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** The {@link Store} of one member: proposes to a {@link Replicator} and reads from its replica. */
public final class ReplicatedStore implements Store {
    /** Most keys of a lease that are sorted on the engine's thread, which also completes other callers' writes. */
    static final int FEW_LEASE_KEYS = 1000;

    private final Replicator replicator;
    private final StateMachine machine;
    private final WatchHub watches;
    private final Executor watchers;

    /**
     * Makes the store of a member. It needs no closing: it ends with the replicator and the executor.
     *
     * @param watchers calls the listeners of watches, which may take their time; any number of threads, but not the one that
     *     applies commands
     */
    public ReplicatedStore(Replicator replicator, Executor watchers) {
        this.replicator = replicator;
        this.machine = replicator.stateMachine();
        this.watchers = watchers;
        this.watches = new WatchHub(machine, new SharedThreads(watchers));
    }

    @Override
    public CompletableFuture<TxnResult> commit(Txn txn) {
        return replicator.propose(txn).thenApply(TxnResult.class::cast);
    }

    @Override
    public CompletableFuture<TxnResult> commit(CommitParts command) {
        return replicator.propose(command).thenApply(TxnResult.class::cast);
    }

    @Override
    public CompletableFuture<LeaseGranted> grant(GrantLease command) {
        return replicator.propose(command).thenApply(LeaseGranted.class::cast);
    }

    @Override
    public CompletableFuture<LeaseGranted> grantWithNext(GrantLease command) {
        return replicator.proposeWithNext(command).thenApply(LeaseGranted.class::cast);
    }

    @Override
    public CompletableFuture<LeasesRevoked> revoke(RevokeLeases command) {
        return replicator.propose(command).thenApply(LeasesRevoked.class::cast);
    }

    @Override
    public CompletableFuture<Compacted> compact(Compact command) {
        return replicator.propose(command).thenApply(Compacted.class::cast);
    }

    @Override
    public CompletableFuture<Restored> restore(Restore command) {
        return replicator.propose(command).thenApply(Restored.class::cast);
    }

    @Override
    public CompletableFuture<Set<LeaseId>> keepAlive(Collection<LeaseId> ids) {
        return replicator.keepAlive(ids);
    }

    @Override
    public RevisionCause causeOf(Revision revision) {
        return machine.causeOf(revision);
    }

    @Override
    public Optional<Lease> findLease(LeaseId id) {
        return machine.findLease(id);
    }

    @Override
    public int instanceCount(LeaseId id) {
        return machine.instanceCount(id);
    }

    @Override
    public List<Key> keysOf(LeaseId id) {
        return machine.keysOf(id);
    }

    @Override
    public List<Lease> leases() {
        return machine.leases().stream().sorted(Comparator.comparingLong(lease -> lease.id().value())).toList();
    }

    /**
     * {@inheritDoc}
     *
     * <p>The barrier comes first, so that a grant acknowledged before this call is visible.
     */
    @Override
    public CompletableFuture<Optional<LeaseStatus>> leaseStatus(LeaseId id) {
        return replicator.readBarrier().thenCompose(_ -> replicator.timeToLive(id))
                .thenApplyAsync(remaining -> remaining.flatMap(left -> machine.findLease(id)
                        .map(lease -> new LeaseStatus(lease, left, machine.keysOf(id)))),
                        machine.keyCount(id) > FEW_LEASE_KEYS ? watchers : Runnable::run);
    }

    @Override
    public DataVersion dataVersion() {
        return machine.dataVersion();
    }

    @Override
    public CompletableFuture<Void> agreeOn(DataVersion version, boolean withoutSilent) {
        return version.isAfter(machine.dataVersion())
                ? replicator.agreeOn(version, withoutSilent)
                : CompletableFuture.completedFuture(null);
    }

    @Override
    public StateDraft draft(Revision revision) {
        return new DraftContents(revision);
    }

    @Override
    public ReadView view() {
        return machine.view();
    }

    @Override
    public ReadView viewAt(Revision revision) {
        return machine.viewAt(revision);
    }

    @Override
    public CompletableFuture<ReadView> linearizableView() {
        return replicator.readBarrier().thenApply(_ -> machine.view());
    }

    /**
     * {@inheritDoc}
     *
     * <p>A lagging replica passes a read barrier instead of waiting for the revision. The barrier covers every revision
     * that a client can have seen, so a higher one is rejected instead of awaited.
     */
    @Override
    public CompletableFuture<ReadView> viewNotBefore(Revision revision) {
        ReadView now = machine.view();
        if (!revision.isAfter(now.revision())) {
            return CompletableFuture.completedFuture(now);
        }
        return linearizableView().thenApply(view -> {
            if (revision.isAfter(view.revision())) {
                throw new RevisionAheadException(view.revision());
            }
            return view;
        });
    }

    @Override
    public Watch watch(List<KeyRange> ranges, Revision after, WatchFilter filter, WatchListener listener) {
        return watches.watch(ranges, after, filter, listener);
    }

    @Override
    public ChangeCursor cursor(List<KeyRange> ranges, Revision after, Runnable wake) {
        return watches.cursor(ranges, after, wake);
    }
}
