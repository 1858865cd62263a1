package dev.roster.server.store.raft;

import dev.roster.server.store.Lease;
import dev.roster.server.store.LeaseId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Lease deadlines, kept only in the leader's memory. A keep-alive moves a deadline without a log entry; only an expiry
 * becomes a command. A new leader gives every lease a full TTL before it expires any.
 *
 * <p>Thread-safe.
 */
final class LeaseDeadlines {

    /** Longest time between full counts, which refresh the number of punctual leases. */
    private static final Duration MAX_CALM = Duration.ofSeconds(10);

    private final ConcurrentHashMap<LeaseId, Deadline> deadlines = new ConcurrentHashMap<>();
    private final LongSupplier nanoTime;
    private final Predicate<LeaseId> punctual;

    /** How many leases were punctual at the last count. */
    private volatile int punctualCounted;

    /**
     * Until this time no lease of the last count can be overdue, and none is expiring. This avoids scanning a hundred
     * thousand leases ten times a second.
     */
    private volatile long calmUntil;

    /** A lease that began after the last count cannot be overdue before the shortest time to live has passed since. */
    private volatile long countedAt;
    private final AtomicLong shortestTtlNanos = new AtomicLong(MAX_CALM.toNanos());

    /**
     * Creates an empty table.
     *
     * @param nanoTime a clock that never jumps, such as {@link System#nanoTime}
     * @param punctual selects the leases that are exempt from self-preservation
     */
    LeaseDeadlines(LongSupplier nanoTime, Predicate<LeaseId> punctual) {
        this.punctual = punctual;
        this.nanoTime = nanoTime;
        this.calmUntil = nanoTime.getAsLong();
    }

    /** Clears the table and gives these leases a full TTL. */
    void begin(Collection<Lease> leases) {
        deadlines.clear();
        calmUntil = nanoTime.getAsLong();
        leases.forEach(lease -> start(lease.id(), lease.ttl()));
    }

    /** Gives every lease a full TTL from now, unless its expiry is already being proposed. */
    void restart() {
        long now = nanoTime.getAsLong();
        deadlines.replaceAll((id, deadline) -> deadline.ending
                ? deadline
                : Deadline.fullPeriod(now, deadline.ttl));
    }

    /** Gives every lease at least half its TTL from now, unless its expiry is already being proposed. */
    void extendToHalfPeriod() {
        long now = nanoTime.getAsLong();
        deadlines.replaceAll((id, deadline) -> deadline.ending || deadline.hasHalfPeriod(now)
                ? deadline
                : new Deadline(now + deadline.ttl.toNanos() / 2, deadline.ttl, false, deadline.extended));
    }

    /**
     * Compensates for a short stall. Every lease gets back the time for which the process was paused, up to a full TTL.
     * A lease with less than half its TTL left is then extended to half, but only once between two keep-alives, so that
     * recurring stalls cannot keep it alive forever.
     */
    void extendAfterStall(Duration paused) {
        long now = nanoTime.getAsLong();
        deadlines.replaceAll((id, deadline) -> {
            if (deadline.ending) {
                return deadline;
            }
            long left = Math.min(deadline.nanos - now + paused.toNanos(), deadline.ttl.toNanos());
            Deadline moved = new Deadline(now + left, deadline.ttl, false, deadline.extended);
            return moved.extended || moved.hasHalfPeriod(now)
                    ? moved
                    : new Deadline(now + deadline.ttl.toNanos() / 2, deadline.ttl, false, true);
        });
    }

    /** Clears the table: this member no longer expires leases. */
    void end() {
        deadlines.clear();
    }

    /** Gives a lease a full TTL from now. */
    void start(LeaseId id, Duration ttl) {
        shortestTtlNanos.accumulateAndGet(ttl.toNanos(), Math::min);
        deadlines.put(id, Deadline.fullPeriod(nanoTime.getAsLong(), ttl));
    }

    /** Removes leases that have expired or been revoked. */
    void remove(Collection<LeaseId> ids) {
        ids.forEach(deadlines::remove);
    }

    /**
     * Gives a lease a full TTL from now, unless its expiry is already being proposed.
     *
     * @return whether it was renewed
     */
    boolean renew(LeaseId id) {
        Deadline renewed = deadlines.computeIfPresent(id, (key, deadline) -> deadline.ending
                ? deadline
                : Deadline.fullPeriod(nanoTime.getAsLong(), deadline.ttl));
        return renewed != null && !renewed.ending;
    }

    /** Returns how long a lease has to live, 0 or more; empty if it is not known. */
    Optional<Duration> remaining(LeaseId id) {
        Deadline deadline = deadlines.get(id);
        return deadline == null
                ? Optional.empty()
                : Optional.of(Duration.ofNanos(Math.max(0, deadline.nanos - nanoTime.getAsLong())));
    }

    /**
     * Lease counts.
     *
     * @param live leases that are neither expiring nor punctual
     * @param overdue live leases past their deadline
     * @param punctualOverdue punctual leases past their deadline
     */
    record Census(int live, int overdue, int punctualOverdue) {}

    /** Counts the leases. */
    Census census() {
        long now = nanoTime.getAsLong();
        if (now - calmUntil < 0 && now - countedAt < shortestTtlNanos.get()) {
            return new Census(Math.max(0, deadlines.size() - punctualCounted), 0, 0);
        }
        int live = 0;
        int overdue = 0;
        int punctualLive = 0;
        int punctualOverdue = 0;
        boolean ending = false;
        long next = now + MAX_CALM.toNanos();
        for (var entry : deadlines.entrySet()) {
            Deadline deadline = entry.getValue();
            if (deadline.ending) {
                ending = true;
                continue;
            }
            int ifPunctual = punctual.test(entry.getKey()) ? 1 : 0;
            live++;
            punctualLive += ifPunctual;
            if (now - deadline.nanos >= 0) {
                overdue++;
                punctualOverdue += ifPunctual;
            } else if (deadline.nanos - next < 0) {
                next = deadline.nanos;
            }
        }
        calmUntil = !ending && overdue == 0 ? next : now;
        countedAt = now;
        punctualCounted = punctualLive;
        return new Census(live - punctualLive, overdue - punctualOverdue, punctualOverdue);
    }

    /**
     * Returns overdue leases and marks them as expiring, so that no keep-alive renews them and they are not returned
     * again.
     *
     * @param limit maximum number of leases to return
     * @param punctualOnes true for punctual leases only, false for the others only
     */
    List<LeaseId> takeExpired(int limit, boolean punctualOnes) {
        long now = nanoTime.getAsLong();
        List<LeaseId> expired = new ArrayList<>();
        for (var entry : deadlines.entrySet()) {
            Deadline deadline = entry.getValue();
            if (!deadline.ending && now - deadline.nanos >= 0 && punctual.test(entry.getKey()) == punctualOnes
                    && deadlines.replace(entry.getKey(), deadline, deadline.withEnding(true))) {
                expired.add(entry.getKey());
                if (expired.size() == limit) {
                    break;
                }
            }
        }
        return expired;
    }

    /** Returns whether a lease's expiry is being proposed; false for a lease granted again under the same id. */
    boolean isEnding(LeaseId id) {
        Deadline deadline = deadlines.get(id);
        return deadline != null && deadline.ending;
    }

    /** Clears the expiring mark after a failed proposal; the next check finds these leases overdue again. */
    void putBack(Collection<LeaseId> ids) {
        ids.forEach(id -> deadlines.computeIfPresent(id, (key, deadline) -> deadline.withEnding(false)));
    }

    /** Returns the number of leases. */
    int size() {
        return deadlines.size();
    }

    /**
     * The deadline of a lease.
     *
     * @param extended whether a stall has extended it to half its TTL since its last full TTL
     */
    private record Deadline(long nanos, Duration ttl, boolean ending, boolean extended) {

        static Deadline fullPeriod(long now, Duration ttl) {
            return new Deadline(now + ttl.toNanos(), ttl, false, false);
        }

        Deadline withEnding(boolean isEnding) {
            return new Deadline(nanos, ttl, isEnding, extended);
        }

        boolean hasHalfPeriod(long now) {
            return nanos - now >= ttl.toNanos() / 2;
        }
    }
}
