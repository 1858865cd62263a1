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
 * When leases end, in the memory of the leader alone. Nothing here is logged: a keep-alive moves a deadline, and only the
 * end of a lease becomes a command. A new leader gives every lease a full period before it judges any.
 *
 * <p>Thread-safe.
 */
final class LeaseDeadlines {

    /** After so long leases are counted in any case, to know how many are punctual. */
    private static final Duration MAX_CALM = Duration.ofSeconds(10);

    private final ConcurrentHashMap<LeaseId, Deadline> deadlines = new ConcurrentHashMap<>();
    private final LongSupplier nanoTime;
    private final Predicate<LeaseId> punctual;

    /** How many leases were punctual at the last count. */
    private volatile int punctualCounted;

    /**
     * Until then no lease that was there at the last count can be overdue, and none is ending; a hundred thousand need not be
     * counted ten times a second.
     */
    private volatile long calmUntil;

    /** A lease that began after the last count cannot be overdue before the shortest time to live has passed since. */
    private volatile long countedAt;
    private final AtomicLong shortestTtlNanos = new AtomicLong(MAX_CALM.toNanos());

    /**
     * Makes an empty table.
     *
     * @param nanoTime a clock that never jumps, such as {@link System#nanoTime}
     * @param punctual tells the leases whose end is never held back
     */
    LeaseDeadlines(LongSupplier nanoTime, Predicate<LeaseId> punctual) {
        this.punctual = punctual;
        this.nanoTime = nanoTime;
        this.calmUntil = nanoTime.getAsLong();
    }

    /** Forgets everything and gives these leases a full period. */
    void begin(Collection<Lease> leases) {
        deadlines.clear();
        calmUntil = nanoTime.getAsLong();
        leases.forEach(lease -> start(lease.id(), lease.ttl()));
    }

    /** Gives every lease a full period from now, but those whose end is being proposed already. */
    void restart() {
        long now = nanoTime.getAsLong();
        deadlines.replaceAll((id, deadline) -> deadline.ending
                ? deadline
                : Deadline.fullPeriod(now, deadline.ttl));
    }

    /** Gives every lease at least half a period from now, but those whose end is being proposed already. */
    void extendToHalfPeriod() {
        long now = nanoTime.getAsLong();
        deadlines.replaceAll((id, deadline) -> deadline.ending || deadline.hasHalfPeriod(now)
                ? deadline
                : new Deadline(now + deadline.ttl.toNanos() / 2, deadline.ttl, false, deadline.extended));
    }

    /**
     * Makes up for a short stall. Every lease gets back the time for which the process was paused, up to a full period.
     * One that has less than half a period then gets that, but only once between two keep-alives, so that recurring
     * stalls cannot keep it for ever.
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

    /** Forgets everything: this member no longer judges. */
    void end() {
        deadlines.clear();
    }

    /** Gives a lease a full period from now. */
    void start(LeaseId id, Duration ttl) {
        shortestTtlNanos.accumulateAndGet(ttl.toNanos(), Math::min);
        deadlines.put(id, Deadline.fullPeriod(nanoTime.getAsLong(), ttl));
    }

    /** Forgets leases that have ended. */
    void remove(Collection<LeaseId> ids) {
        ids.forEach(deadlines::remove);
    }

    /**
     * Gives a lease a full period from now, unless its end is being proposed already.
     *
     * @return whether it was given one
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
     * How many leases there are.
     *
     * @param live those that are neither ending nor punctual
     * @param overdue those of them whose time is over
     * @param punctualOverdue punctual ones whose time is over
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
     * Returns leases whose time is over and marks them as ending, so that no keep-alive brings them back and they are not
     * returned again.
     *
     * @param limit most leases wanted
     * @param punctualOnes whether those are wanted that are punctual, or the others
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

    /** Tells whether the end of a lease is being proposed: not so of one that was granted anew under the same id. */
    boolean isEnding(LeaseId id) {
        Deadline deadline = deadlines.get(id);
        return deadline != null && deadline.ending;
    }

    /** Takes back that leases are ending, because their end could not be proposed; they are judged again at once. */
    void putBack(Collection<LeaseId> ids) {
        ids.forEach(id -> deadlines.computeIfPresent(id, (key, deadline) -> deadline.withEnding(false)));
    }

    /** Returns the number of leases. */
    int size() {
        return deadlines.size();
    }

    /**
     * When a lease ends.
     *
     * @param extended whether a stall has given it half a period since its last full one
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
