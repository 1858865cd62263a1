package dev.roster.server.cluster;

import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.cluster.OtherVoters.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether this member serves clients. One that is not ready steps aside while a quorum works without it: it ends its
 * streams and rejects all calls, so that the clients of every protocol move. Without such a quorum it goes on serving, since
 * stale data is then better than none. A member that has diverged never serves. For streams, a read replica also has to
 * pass its {@link ReplicaGate}.
 *
 * <p>Thread-safe, but calls of {@link #check} must not overlap. They need neither the disk nor the Raft thread.
 */
public final class ClientGate {

    /** Time between checks. */
    public static final Duration INTERVAL = Duration.ofMillis(250);

    /** Longer than it takes to hear of a new leader. */
    private static final Duration PATIENCE = Duration.ofSeconds(3);
    private static final Duration ASK_INTERVAL = Duration.ofMillis(500);

    /** Longer than an election among the others, which must not bring their clients back. */
    private static final Duration VERDICT_LIFETIME = Duration.ofSeconds(10);
    private static final Duration ISOLATED_INTERVAL = Duration.ofMinutes(1);

    private static final Logger log = LoggerFactory.getLogger(ClientGate.class);

    private final ClusterView cluster;
    private final Supplier<CompletableFuture<Verdict>> others;
    private final Supplier<CompletableFuture<?>> barrier;
    private final LongSupplier nanoTime;
    private final ReplicaGate replica;
    private final List<Runnable> onClose = new CopyOnWriteArrayList<>();
    private final List<Runnable> onIsolated = new CopyOnWriteArrayList<>();
    private CompletableFuture<Verdict> asked = CompletableFuture.completedFuture(Verdict.NO_QUORUM);
    private CompletableFuture<?> catchingUp = CompletableFuture.completedFuture(null);
    private Verdict verdict = Verdict.NO_QUORUM;
    private boolean wasReady;
    private long readyAt;
    private long askedAt;
    private long quorumAt;
    private long nextIsolated;
    private volatile State state = State.SERVING;
    private volatile boolean withoutQuorum;

    private enum State {
        SERVING, ASIDE, RETURNING
    }

    /** @param barrier completes when this member has applied all writes that were acknowledged before */
    public ClientGate(ClusterView cluster, Supplier<CompletableFuture<Verdict>> others,
            Supplier<CompletableFuture<?>> barrier, LongSupplier nanoTime) {
        this.cluster = cluster;
        this.others = others;
        this.barrier = barrier;
        this.nanoTime = nanoTime;
        this.replica = new ReplicaGate(cluster, barrier, nanoTime);
        replica.onClose(() -> onClose.forEach(Runnable::run));
    }

    /** Returns whether this member rejects all calls of clients. */
    public boolean isAside() {
        return state != State.SERVING;
    }

    /** Returns whether this member serves although it has been out of date for longer than an election takes. */
    public boolean servesWithoutQuorum() {
        return withoutQuorum;
    }

    /** Returns whether this member accepts streams. */
    public boolean isOpen() {
        return !isAside() && replica.isOpen();
    }

    /** Returns whether this member will apply all writes acknowledged so far before it accepts another stream. */
    public boolean catchesUpFirst() {
        return state == State.ASIDE || replica.catchesUpFirst();
    }

    /** Adds an action that ends streams. */
    public void onClose(Runnable action) {
        onClose.add(action);
    }

    /**
     * Adds an action that makes clients try other members. It runs once a minute while this member cannot tell whether
     * those work. Clients may come back.
     */
    public void onIsolated(Runnable action) {
        onIsolated.add(action);
    }

    /** May block on a read replica. */
    public void check() {
        ClusterState now = cluster.state();
        long time = nanoTime.getAsLong();
        if (now.hasDiverged()) {
            stepAside("its data differs from the majority's");
        } else if (now.isReady()) {
            wasReady = true;
            readyAt = time;
            askedAt = time;
            nextIsolated = time + VERDICT_LIFETIME.toNanos();
            verdict = Verdict.NO_QUORUM;
            asked = CompletableFuture.completedFuture(verdict);
            comeBack();
        } else if (wasReady) {
            checkOthers(now, time);
        }
        withoutQuorum = wasReady && !isAside() && time - readyAt >= PATIENCE.toNanos();
        if (now.isReplica()) {
            replica.check();
        }
    }

    private void checkOthers(ClusterState now, long time) {
        if (asked.isDone()) {
            verdict = asked.join();
            if (time - askedAt >= ASK_INTERVAL.toNanos()) {
                askedAt = time;
                asked = others.get();
            }
        }
        if (verdict == Verdict.QUORUM) {
            quorumAt = time;
            if (now.isStalled() || time - readyAt >= PATIENCE.toNanos()) {
                stepAside("it is not ready, and a quorum works without it");
            }
        } else if (isAside() && time - quorumAt >= VERDICT_LIFETIME.toNanos()) {
            state = State.SERVING;
            log.warn("This member serves clients again, with data that may be stale: it knows of no quorum");
        } else if (verdict == Verdict.UNKNOWN && !isAside() && time - nextIsolated >= 0) {
            nextIsolated = time + ISOLATED_INTERVAL.toNanos();
            onIsolated.forEach(Runnable::run);
        }
    }

    private void stepAside(String cause) {
        State before = state;
        state = State.ASIDE;
        if (before == State.SERVING) {
            log.warn("This member sends its clients to the others: {}", cause);
            onClose.forEach(Runnable::run);
        }
    }

    /** Drains have not waited for this member, so it applies their writes before it serves. */
    private void comeBack() {
        if (state == State.ASIDE) {
            state = State.RETURNING;
            catchingUp = barrier.get();
        }
        if (state == State.RETURNING && catchingUp.isDone()) {
            state = catchingUp.isCompletedExceptionally() ? State.ASIDE : State.SERVING;
            if (state == State.SERVING) {
                log.info("This member is current, and serves clients again");
            }
        }
    }
}
