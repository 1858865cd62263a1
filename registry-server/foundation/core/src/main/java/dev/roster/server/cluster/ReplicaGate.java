package dev.roster.server.cluster;

import dev.roster.server.cluster.ClusterView.ClusterMember;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.StoreException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether this member serves watch streams. Drains wait neither for a read replica that is down nor for one that
 * is catching up, so a replica may have streams only while it is current. It is always open on voters and learners.
 *
 * <p>Thread-safe, but calls of {@link #check} must not overlap.
 */
final class ReplicaGate {

    /** Longer than an election, which must not disconnect all clients. Drains wait longer than this for a replica. */
    static final Duration MAX_STALENESS = Duration.ofSeconds(15);
    private static final Duration CONFIRM_AFTER = Duration.ofSeconds(3);

    private static final Logger log = LoggerFactory.getLogger(ReplicaGate.class);

    private final ClusterView cluster;
    private final Supplier<CompletableFuture<?>> barrier;
    private final List<Runnable> onClose = new CopyOnWriteArrayList<>();
    private volatile State state;
    private final LongSupplier nanoTime;
    /** When the last barrier that succeeded began. */
    private volatile long currentAt;
    private CompletableFuture<?> confirmation = CompletableFuture.completedFuture(null);

    private enum State {
        CLOSED, OPENING, OPEN
    }

    /** @param barrier completes when this member has applied all writes that were acknowledged before */
    ReplicaGate(ClusterView cluster, Supplier<CompletableFuture<?>> barrier, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.cluster = cluster;
        this.barrier = barrier;
        this.state = cluster.state().isReplica() ? State.CLOSED : State.OPEN;
    }

    boolean isOpen() {
        return state == State.OPEN;
    }

    /** Returns whether this member will apply all writes acknowledged so far before it accepts another stream. */
    boolean catchesUpFirst() {
        return state == State.CLOSED;
    }

    /** Adds an action that ends streams. */
    void onClose(Runnable action) {
        onClose.add(action);
    }

    /** Opens or closes the gate of a replica. May block. */
    void check() {
        ClusterState now = cluster.state();
        long age = nanoTime.getAsLong() - currentAt;
        if (now.isReady() && !isOpen()) {
            open();
        } else if (isOpen() && (age >= MAX_STALENESS.toNanos() || (!now.isReady() && !mayBeAnElection(now)))) {
            state = State.CLOSED;
            log.warn("This read replica is cut off or behind. It ends its watch streams, so that their clients move");
            onClose.forEach(Runnable::run);
        } else if (now.isReady() && age >= CONFIRM_AFTER.toNanos() && confirmation.isDone()) {
            confirmation = confirm();
        }
    }

    private CompletableFuture<Void> confirm() {
        long began = nanoTime.getAsLong();
        return barrier.get().thenRun(() -> currentAt = began);
    }

    private static boolean mayBeAnElection(ClusterState now) {
        List<ClusterMember> voters = now.members().stream().filter(ClusterMember::voter).toList();
        return now.leader() == null
                && voters.stream().filter(ClusterMember::reachable).count() > voters.size() / 2;
    }

    private void open() {
        state = State.OPENING;
        try {
            Outcome.await(confirm());
            state = State.OPEN;
        } catch (StoreException e) {
            state = State.CLOSED;
            log.debug("This read replica is not current yet", e);
        }
    }
}
