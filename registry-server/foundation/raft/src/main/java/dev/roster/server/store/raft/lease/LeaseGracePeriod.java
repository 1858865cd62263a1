package dev.roster.server.store.raft.lease;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks silences: periods in which the leader cannot receive keep-alives because it does not serve clients, its
 * process is paused, or it lacks the majority that acknowledging a keep-alive requires. A missing keep-alive then
 * proves nothing, so leases are extended when the silence ends: see {@link Gap}.
 *
 * <p>{@link #serve}, {@link #cease}, {@link #followsAnother}, {@link #otherServes} and {@link #forgetQuestion} may be
 * called by any thread, {@link #beat} by a thread that never blocks, the rest by the thread that checks leases.
 */
public final class LeaseGracePeriod {

    /** Shorter silences are ignored; even the shortest TTL must tolerate them. */
    static final Duration LONGEST_UNNOTICED = Duration.ofSeconds(1);

    /** After a silence this long, requests have timed out and clients have to reconnect. */
    static final Duration OUTAGE = Duration.ofSeconds(10);

    /** Members that begin to serve within this time of a cluster's first leader are taken to be started together. */
    static final Duration STARTED_TOGETHER = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(LeaseGracePeriod.class);

    private final Supplier<CompletableFuture<Void>> majority;
    private final LongSupplier nanoTime;
    private final AtomicBoolean otherServes = new AtomicBoolean();
    private volatile long beatAt;
    private long askedAt;
    private volatile @Nullable CompletableFuture<Void> asked;
    private volatile boolean serving = true;
    private volatile long servingSince;
    private volatile boolean hasFollowed;
    private volatile boolean on;

    // Guarded by this.
    private long onSince;
    private boolean portWasClosed;
    private long pausedNanos;
    private long pauseCountedUntil;

    /**
     * A silence that has ended.
     *
     * @param outage whether clients have to reconnect and need a full TTL; otherwise it was a short stall
     * @param paused how long the process was paused during it
     */
    record Gap(boolean outage, Duration paused) {}

    /**
     * Creates a tracker with no silence in progress.
     *
     * @param majority completes once a majority confirms this member as the leader
     * @param nanoTime a monotonic clock
     */
    public LeaseGracePeriod(Supplier<CompletableFuture<Void>> majority, LongSupplier nanoTime) {
        this.majority = majority;
        this.nanoTime = nanoTime;
        this.beatAt = nanoTime.getAsLong();
        this.servingSince = beatAt;
        this.pauseCountedUntil = beatAt;
    }

    /** Records that clients can reach this member. */
    public synchronized void serve() {
        servingSince = nanoTime.getAsLong();
        portWasClosed = true;
        on = true;
        serving = true;
    }

    /** Records that clients can't reach this member. */
    public void cease() {
        serving = false;
    }

    /** Records that another member leads. The cluster is then running, so later starts are not part of its startup. */
    public void followsAnother() {
        hasFollowed = true;
    }

    /** Records that another member has begun to serve; some clients may know only that member. */
    void otherServes() {
        if (!hasFollowed && nanoTime.getAsLong() - servingSince < STARTED_TOGETHER.toNanos()) {
            otherServes.set(true);
        }
    }

    /** Returns whether a member that started together with this one has begun to serve since the last call. */
    boolean takeOtherServes() {
        return otherServes.getAndSet(false);
    }

    /**
     * Records that the process is running; call ten times a second. The thread that checks leases also checks the disk
     * and calls other members, so a late check is no evidence of a pause.
     */
    public void beat() {
        noticeStandstill();
        beatAt = nanoTime.getAsLong();
    }

    private synchronized void noticeStandstill() {
        long now = nanoTime.getAsLong();
        // Two threads may notice the same pause.
        long still = Math.min(now - beatAt, now - pauseCountedUntil);
        if (still > LONGEST_UNNOTICED.toNanos()) {
            pausedNanos += still;
            pauseCountedUntil = now;
            begin(now - still, "this process was paused for " + Duration.ofNanos(still).toMillis() + " ms");
        }
    }

    /** Returns whether a silence is in progress, during which no lease may expire. */
    boolean isOn() {
        // After a pause this thread may run before the one that calls beat().
        noticeStandstill();
        return on || !serving;
    }

    /** Ends the silence if this member serves and a majority has just responded; returns null if it goes on. */
    @Nullable
    Gap end() {
        if (!serving || !hasMajority()) {
            return null;
        }
        synchronized (this) {
            noticeStandstill();
            Gap gap = new Gap(portWasClosed || nanoTime.getAsLong() - onSince >= OUTAGE.toNanos(),
                    Duration.ofNanos(pausedNanos));
            on = false;
            portWasClosed = false;
            pausedNanos = 0;
            return gap;
        }
    }

    /** Discards the pending check of {@link #hasMajority}: its result is not valid for a later time or term. */
    void forgetQuestion() {
        asked = null;
    }

    /**
     * Checks, without blocking, whether a majority still follows this member.
     *
     * @return whether a majority has confirmed it; a slow or failed check starts a silence
     */
    boolean hasMajority() {
        CompletableFuture<Void> answer = asked;
        if (answer == null) {
            askedAt = nanoTime.getAsLong();
            answer = majority.get();
            asked = answer;
        }
        if (!answer.isDone()) {
            if (nanoTime.getAsLong() - askedAt > LONGEST_UNNOTICED.toNanos()) {
                begin(askedAt, "no quorum is reachable");
            }
            return false;
        }
        asked = null;
        if (answer.isCompletedExceptionally()) {
            begin(askedAt, "no quorum is reachable");
            return false;
        }
        return true;
    }

    private synchronized void begin(long since, String why) {
        if (!on) {
            LOG.info("Leases will be extended, because they could not be kept alive: {}", why);
            onSince = since;
            on = true;
        }
    }
}
