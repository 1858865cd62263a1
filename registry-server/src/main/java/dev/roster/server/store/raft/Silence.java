package dev.roster.server.store.raft;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether those who keep leases alive can be heard by the leader. They can't while it does not serve them yet (or any more), while its
 * process stands still, and while it has no majority behind it, without which no keep-alive is acknowledged. What is not heard
 * then says nothing about a lease, so every lease is given a full period once the silence is over.
 *
 * <p>{@link #serve}, {@link #cease}, {@link #followsAnother} and {@link #otherServes} may be called by any thread, {@link #beat} by one
 * that does nothing else, the rest by the one that looks at leases.
 */
final class Silence {

    /** Shorter ones are within what the shortest time to live must bear. */
    static final Duration LONGEST_UNNOTICED = Duration.ofSeconds(1);

    /** Members that begin to serve within this time of a cluster's first leader are taken to be started together. */
    static final Duration STARTED_TOGETHER = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(Silence.class);

    private final Supplier<CompletableFuture<Void>> majority;
    private final LongSupplier nanoTime;
    private volatile long beatAt;
    private long askedAt;
    private @Nullable CompletableFuture<Void> asked;
    private volatile boolean serving = true;
    private volatile long servingSince;
    private volatile boolean hasFollowed;
    private volatile boolean on;

    /**
     * Makes one that is over.
     *
     * @param majority answers once a majority follows this member
     * @param nanoTime a clock that never jumps
     */
    Silence(Supplier<CompletableFuture<Void>> majority, LongSupplier nanoTime) {
        this.majority = majority;
        this.nanoTime = nanoTime;
        this.beatAt = nanoTime.getAsLong();
        this.servingSince = beatAt;
    }

    /** Notes that this member can be reached by those who keep leases alive. */
    void serve() {
        servingSince = nanoTime.getAsLong();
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
            on = true;
        }
    }

    /**
     * Notes that the process runs; to be called ten times a second. Who looks at leases also looks at the disk and asks others, so
     * that a look that comes late says little.
     */
    void beat() {
        noticeStandstill();
        beatAt = nanoTime.getAsLong();
    }

    private void noticeStandstill() {
        long still = nanoTime.getAsLong() - beatAt;
        if (still > LONGEST_UNNOTICED.toNanos()) {
            begin("this process has stood still for " + Duration.ofNanos(still).toMillis() + " ms");
        }
    }

    /** Tells whether nobody is heard, so that nothing may be judged. */
    boolean isOn() {
        // After a standstill this thread may run before the one that beats.
        noticeStandstill();
        return on || !serving;
    }

    /** Tells whether it is over now: then it is off, and every lease is to be given a full period. */
    boolean ends() {
        if (!serving || !hasMajority()) {
            return false;
        }
        on = false;
        return true;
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
                begin("no majority of the members answers");
            }
            return false;
        }
        asked = null;
        if (answer.isCompletedExceptionally()) {
            begin("no majority of the members answers");
            return false;
        }
        return true;
    }

    private synchronized void begin(String why) {
        if (!on) {
            LOG.info("Leases will get their full time anew, for they could not be kept alive: {}", why);
            on = true;
        }
    }
}
