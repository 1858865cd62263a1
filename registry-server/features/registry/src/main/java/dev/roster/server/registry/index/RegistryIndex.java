package dev.roster.server.registry.index;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegistryChanges;
import dev.roster.server.registry.TrafficSplits;
import dev.roster.server.registry.index.Waiters.Waiter;
import dev.roster.server.security.Caller;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Provides snapshots and change notifications for the registry of a namespace. Thread-safe; only {@link #await} blocks.
 * Until the member has caught up, reads fail with {@link StoreUnavailableException}, because clients would trust an
 * empty registry.
 */
public final class RegistryIndex {

    /** Maximum number of revisions that a reader scans itself to confirm that the index is current. */
    private static final long MAX_REVISIONS_CHECKED = 64;

    private static final Duration MAX_IDLE = Duration.ofMinutes(5);

    private final Store store;
    private final NamespaceName namespace;
    private final KeyRange range;
    private final Executor executor;
    private final LongSupplier nanoTime;
    private final Waiters waiters;
    private final IndexFollower follower;
    private volatile long usedAt;

    /** Creates an index that uses one executor for everything. */
    public RegistryIndex(Store store, NamespaceName namespace, BooleanSupplier caughtUp, Executor executor,
            LongSupplier nanoTime) {
        this(store, namespace, TrafficSplits.NONE, caughtUp, executor, executor, nanoTime);
    }

    /**
     * Creates an index that is built on first read and lives as long as the store.
     *
     * @param caughtUp whether the replica has been complete once since the start
     * @param following applies store changes, one task at a time; a large build takes seconds of CPU time
     * @param executor completes each future that is not complete at once
     */
    public RegistryIndex(Store store, NamespaceName namespace, TrafficSplits splits, BooleanSupplier caughtUp,
            Executor following, Executor executor, LongSupplier nanoTime) {
        this.store = store;
        this.namespace = namespace;
        this.range = RegistryChanges.range(namespace);
        this.executor = executor;
        this.nanoTime = nanoTime;
        this.waiters = new Waiters(executor);
        this.follower = new IndexFollower(store, namespace, splits, caughtUp, following, nanoTime, waiters);
    }

    /** Waits for a snapshot, on a thread that may block. Throws the cause of a failure as it is. */
    public static RegistrySnapshot await(CompletableFuture<RegistrySnapshot> snapshot) {
        return Outcome.await(snapshot);
    }

    /** Returns what the index holds now, which may be a moment behind this member's replica. */
    public RegistrySnapshot recent(Caller caller) {
        if (follower.published() == null) {
            follower.wake();
        }
        IndexState state = follower.published();
        if (state == null) {
            throw IndexFollower.unavailable();
        }
        return snapshot(state, caller);
    }

    /** Returns a snapshot as current as the local replica, and so with every write that this member acknowledged. */
    public CompletableFuture<RegistrySnapshot> current(Caller caller) {
        IndexState state = follower.published();
        return state != null && isCurrent(state)
                ? CompletableFuture.completedFuture(snapshot(state, caller))
                : follower.catchUp().thenApplyAsync(later -> snapshot(later, caller), executor);
    }

    /** Returns a snapshot with every write that any member has acknowledged. Needs a leader. */
    public CompletableFuture<RegistrySnapshot> linearizable(Caller caller) {
        return store.linearizableView().thenComposeAsync(_ -> current(caller), executor);
    }

    /** Completes once a service of a name, in any case, may have changed after a snapshot. Cancel or complete it to stop waiting. */
    public CompletableFuture<Void> changeOf(String service, RegistrySnapshot seen) {
        return change(IndexState.folded(service), seen);
    }

    /** Waits as {@link #changeOf} does, for any service. */
    public CompletableFuture<Void> anyChange(RegistrySnapshot seen) {
        return change(Waiters.ANY, seen);
    }

    /** Waits as {@link #changeOf} does, for a later {@link RegistrySnapshot#catalogChangedAt}. */
    public CompletableFuture<Void> catalogChange(RegistrySnapshot seen) {
        return change(Waiters.CATALOG, seen);
    }

    /**
     * Returns the states of instances that were replaced or removed after a revision, newest first. The oldest may be
     * missing. Scans the store's history, so it must not run on an event loop.
     *
     * @param shown decides which services the caller may read
     */
    public List<RegisteredInstance> superseded(RegistrySnapshot shown, long after) {
        return InstanceHistory.superseded(store, range, after).stream()
                .filter(instance -> shown.shows(instance.key().service())).toList();
    }

    void markUsed() {
        usedAt = nanoTime.getAsLong();
    }

    boolean isIdle() {
        return nanoTime.getAsLong() - usedAt > MAX_IDLE.toNanos();
    }

    /** Detaches from the store. Remaining users still get correct results, at the cost of a rebuild. */
    void retire() {
        follower.retire();
    }

    void refresh() {
        if (waiters.count() > 0) {
            markUsed();
        }
        follower.wake();
    }

    long bytes() {
        IndexState state = follower.published();
        return state == null ? 0 : state.bytes();
    }

    List<Meter> measure(MeterRegistry meters) {
        Meter size = Gauge.builder("roster.registry.index.size", this, RegistryIndex::bytes).baseUnit("bytes")
                .tag("namespace", namespace.value())
                .description("Estimated heap of the registry index; part of the state size")
                .register(meters);
        Meter waiting = Gauge.builder("roster.registry.index.waiters", waiters, Waiters::count)
                .tag("namespace", namespace.value())
                .description("Calls by foreign protocols that wait for a change of the registry").register(meters);
        Meter builds = FunctionCounter.builder("roster.registry.index.builds", follower, IndexFollower::builds)
                .tag("namespace", namespace.value())
                .description("Full index builds: at startup, after a restore or after falling far behind")
                .register(meters);
        return List.of(size, waiting, builds);
    }

    private boolean isCurrent(IndexState state) {
        ReadView view = store.view();
        long behind = view.revision().value() - state.revision();
        return behind == 0
                || (behind <= MAX_REVISIONS_CHECKED && follower.isUnchanged(view, new Revision(state.revision())));
    }

    private RegistrySnapshot snapshot(IndexState state, Caller caller) {
        return new RegistrySnapshot(state, namespace, caller, nanoTime.getAsLong());
    }

    private CompletableFuture<Void> change(String topic, RegistrySnapshot seen) {
        // Added before the state is read: a round that publishes later finds the waiter.
        Waiter waiter = waiters.add(topic, seen.revision());
        markUsed();
        follower.follow();
        waiters.wake(waiter, Objects.requireNonNull(follower.published()));
        return waiter.woken();
    }
}
