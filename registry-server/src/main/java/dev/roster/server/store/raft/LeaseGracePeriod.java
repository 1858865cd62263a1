package dev.roster.server.store.raft;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether those who keep leases alive can be heard by the leader. They can't while it does not serve them yet (or any more), while its
 * process stands still, and while it has no majority behind it, without which no keep-alive is acknowledged. What is not heard
 * then says nothing about a lease, so leases are extended once the silence is over: see {@link Gap}.
 *
 * <p>{@link #serve}, {@link #cease}, {@link #followsAnother}, {@link #otherServes} and {@link #forgetQuestion} may be
 * called by any thread, {@link #beat} by one that does nothing else, the rest by the one that looks at leases.
 */
final class LeaseGracePeriod {

    /** Shorter ones are within what the shortest time to live must bear. */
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
     * A silence that is over.
     *
     * @param outage whether clients have to reconnect, and need a full period; otherwise it was a short stall
     * @param paused for how much of it the process stood still
     */
    record Gap(boolean outage, Duration paused) {}

    /**
     * Makes one that is over.
     *
     * @param majority answers once a majority follows this member
     * @param nanoTime a clock that never jumps
     */
    LeaseGracePeriod(Supplier<CompletableFuture<Void>> majority, LongSupplier nanoTime) {
        this.majority = majority;
        this.nanoTime = nanoTime;
        this.beatAt = nanoTime.getAsLong();
        this.servingSince = beatAt;
        this.pauseCountedUntil = beatAt;
    }

    /** Notes that this member can be reached by those who keep leases alive. */
    synchronized void serve() {
        servingSince = nanoTime.getAsLong();
        portWasClosed = true;
        on = true;
        serving = true;
    }

    /** Notes that this member can't be reached by them. */
    void cease() {
        serving = false;
    }

    /** Notes that another member leads. So the cluster runs, and a member that starts from now on is not part of its start. */
    void followsAnother() {
        hasFollowed = true;
    }

    /** Notes that another member can be reached from now on; some may know no other. */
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
     * Notes that the process runs; to be called ten times a second. Who looks at leases also looks at the disk and asks others, so
     * that a look that comes late says little.
     */
    void beat() {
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
            begin(now - still, "this process has stood still for " + Duration.ofNanos(still).toMillis() + " ms");
        }
    }

    /** Tells whether nobody is heard, so that nothing may be judged. */
    boolean isOn() {
        // After a standstill this thread may run before the one that beats.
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

    /** Drops the question of {@link #hasMajority}: its outcome says nothing about a later time or term. */
    void forgetQuestion() {
        asked = null;
    }

    /**
     * Asks the others whether they follow this member.
     *
     * @return whether they have said so; if they take too long, the silence begins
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
                begin(askedAt, "no majority of the members answers");
            }
            return false;
        }
        asked = null;
        if (answer.isCompletedExceptionally()) {
            begin(askedAt, "no majority of the members answers");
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
