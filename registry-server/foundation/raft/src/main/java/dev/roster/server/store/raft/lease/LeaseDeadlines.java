package dev.roster.server.store.raft.lease;

import dev.roster.server.store.Lease;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.raft.lease.TimingWheel.Node;
import dev.roster.server.store.state.StateMachine;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The lease deadlines of one term, kept only in the leader's memory. A keep-alive moves a deadline without a log entry;
 * only an expiry becomes a command. Every lease starts the term with a full TTL.
 *
 * <p>No method visits all leases, unless all are overdue. Those of the replica are adopted in steps, or when a client renews them. An extension
 * of all deadlines is only recorded, and applied to a lease when it comes due. Overdue leases wait in lists with
 * counters. A lease weighs as much as it has {@linkplain Lease#INSTANCE_PREFIX instances}, and at least 1.
 *
 * <p>Thread-safe. The apply thread needs the lock too, so it is released between steps.
 */
final class LeaseDeadlines {

    /** Leases that one census adopts or examines at most. */
    static final int MAX_STEPS = 10_000;

    /** Overdue leases that one census weighs again: instances can leave while self-preservation keeps the lease. */
    private static final int REWEIGHED = 256;

    /** A single map would rehash a million entries at once when it grows. */
    private static final int SHARDS = 251;

    private final StateMachine replica;
    private final LongSupplier nanoTime;
    private final long origin;
    private final Iterator<LeaseId> inherited;
    private final List<Map<LeaseId, Deadline>> shards = Stream.<Map<LeaseId, Deadline>>generate(HashMap::new)
            .limit(SHARDS).toList();
    private final TimingWheel wheel = new TimingWheel();
    private final Node due = new Node();
    private Tally overdue = new Tally();
    private Tally punctualOverdue = new Tally();
    private final Tally ending = new Tally();
    private final Tally punctualEnding = new Tally();
    private Extension latest = new Extension(_ -> {});

    /** @param nanoTime a clock that never jumps, such as {@link System#nanoTime} */
    LeaseDeadlines(StateMachine replica, LongSupplier nanoTime) {
        this.replica = replica;
        this.nanoTime = nanoTime;
        this.origin = nanoTime.getAsLong();
        this.inherited = replica.leaseIds();
    }

    /** Gives every lease a full TTL from now, unless its expiry is already being proposed. */
    synchronized void restart() {
        long now = now();
        extend(deadline -> deadline.reset(now));
    }

    /** Gives every lease at least half its TTL from now, unless its expiry is already being proposed. */
    synchronized void extendToHalfPeriod() {
        long now = now();
        extend(deadline -> deadline.nanos = Math.max(deadline.nanos, now + deadline.ttl / 2));
    }

    /**
     * Compensates for a short stall. Every lease gets back the time for which the process was paused, up to a full TTL.
     * A lease with less than half its TTL left is then extended to half, but only once between two keep-alives, so that
     * recurring stalls cannot keep it alive forever.
     */
    synchronized void extendAfterStall(Duration paused) {
        long now = now();
        extend(deadline -> {
            long left = Math.min(deadline.nanos - now + paused.toNanos(), deadline.ttl);
            if (!deadline.extended && left < deadline.ttl / 2) {
                left = deadline.ttl / 2;
                deadline.extended = true;
            }
            deadline.nanos = now + left;
        });
    }

    private void extend(Consumer<Deadline> change) {
        Extension extension = new Extension(change);
        latest.next = extension;
        latest = extension;
        due.takeAll(overdue);
        due.takeAll(punctualOverdue);
        overdue = new Tally();
        punctualOverdue = new Tally();
    }

    /** Forgets those of the leases that the replica no longer has. */
    synchronized void removeEnded(Collection<LeaseId> ids) {
        for (LeaseId id : ids) {
            Deadline removed = replica.findLease(id).isPresent() ? null : shard(id).remove(id);
            if (removed != null) {
                removed.leave();
            }
        }
    }

    /**
     * Gives a new or known lease a full TTL from now, unless its expiry is already being proposed.
     *
     * @return whether it was renewed
     */
    synchronized boolean renew(LeaseId id) {
        Deadline deadline = find(id);
        if (deadline == null || isEnding(deadline)) {
            return false;
        }
        deadline.leave();
        deadline.reset(now());
        deadline.applied = latest;
        deadline.heard = true;
        wheel.schedule(deadline, deadline.nanos);
        return true;
    }

    /** Returns whether a lease has not been renewed in this term, or not since it was overdue. */
    synchronized boolean isUnheard(LeaseId id) {
        Deadline deadline = find(id);
        return deadline == null || !deadline.heard;
    }

    /** Returns whether a lease has time left that no keep-alive gave it. */
    synchronized boolean isExtended(LeaseId id) {
        Deadline deadline = find(id);
        return deadline != null && !deadline.heard && !isEnding(deadline) && deadline.current() > now();
    }

    /** Takes back the time of a lease that is {@linkplain #isExtended extended}. */
    synchronized void makeOverdue(LeaseId id) {
        Deadline deadline = find(id);
        if (deadline != null && isExtended(id)) {
            deadline.nanos = now();
            place(deadline);
        }
    }

    /** Returns the leases that the last census found overdue, except the punctual ones. */
    synchronized List<LeaseId> overdueLeases() {
        return overdue.members().map(node -> ((Deadline) node).id).toList();
    }

    /** Returns how long a lease has to live, 0 or more; empty if it is not known. */
    synchronized Optional<Duration> remaining(LeaseId id) {
        return Optional.ofNullable(find(id))
                .map(deadline -> Duration.ofNanos(isEnding(deadline) ? 0 : Math.max(0, deadline.current() - now())));
    }

    /**
     * Lease counts, by weight.
     *
     * @param live leases that are neither expiring nor punctual
     * @param overdue live leases past their deadline
     * @param punctualOverdue punctual leases past their deadline
     * @param complete false if more may be overdue, which the next census goes on to count
     */
    record Census(int live, int overdue, int punctualOverdue, boolean complete) {}

    /** Finds the leases that have become overdue, and returns the counts. */
    Census census() {
        synchronized (this) {
            wheel.advance(now(), due);
            for (int i = 0; i < Math.min(REWEIGHED, overdue.weight) && overdue.first() instanceof Deadline first; i++) {
                place(first);
            }
        }
        int steps = 0;
        while (steps < MAX_STEPS && step()) {
            steps++;
        }
        synchronized (this) {
            return new Census(Math.max(0, replica.leaseWeight() - ending.weight), overdue.weight,
                    punctualOverdue.weight, steps < MAX_STEPS);
        }
    }

    private synchronized boolean step() {
        if (due.first() instanceof Deadline first) {
            place(first);
        } else if (inherited.hasNext()) {
            var _ = find(inherited.next());
        } else {
            return false;
        }
        return true;
    }

    /**
     * Marks leases that a census found overdue as expiring, so that no keep-alive renews them and they are not returned
     * again.
     *
     * @param maxKeys how many keys they may hold together, an empty lease counting as one. A larger lease is returned
     *     alone, since its keys must end at one revision
     * @param punctualOnes true for punctual leases only, false for the others only
     * @return the leases with their weights
     */
    synchronized Map<LeaseId, Integer> takeExpired(int maxKeys, boolean punctualOnes) {
        Map<LeaseId, Integer> taken = new LinkedHashMap<>();
        Tally from = punctualOnes ? punctualOverdue : overdue;
        int keys = 0;
        while (from.first() instanceof Deadline first) {
            keys += Math.max(1, replica.keyCount(first.id));
            if (keys > maxKeys && !taken.isEmpty()) {
                break;
            }
            first.enter(punctualOnes ? punctualEnding : ending, first.weight);
            taken.put(first.id, first.weight);
        }
        return taken;
    }

    /** Returns whether a lease's expiry is being proposed; false for a lease granted again under the same id. */
    synchronized boolean isEnding(LeaseId id) {
        Deadline deadline = shard(id).get(id);
        return deadline != null && isEnding(deadline);
    }

    private boolean isEnding(Deadline deadline) {
        return ending.equals(deadline.tally) || punctualEnding.equals(deadline.tally);
    }

    /** Clears the expiring mark after a failed proposal. */
    synchronized void putBack(Collection<LeaseId> ids) {
        ids.stream().map(id -> shard(id).get(id)).filter(Objects::nonNull).forEach(this::place);
    }

    /**
     * Returns the deadline of a lease, which it adopts if necessary. The replica shows a grant just before
     * {@link #renew} is called for it, so an inherited lease cannot be told from a new one: both get a full TTL from now.
     */
    private @Nullable Deadline find(LeaseId id) {
        Deadline deadline = shard(id).get(id);
        Lease lease = deadline == null ? replica.findLease(id).orElse(null) : null;
        if (lease != null) {
            deadline = new Deadline(lease, latest);
            deadline.reset(now());
            shard(id).put(lease.id(), deadline);
            wheel.schedule(deadline, deadline.nanos);
        }
        return deadline;
    }

    private void place(Deadline deadline) {
        if (deadline.current() > now()) {
            deadline.leave();
            wheel.schedule(deadline, deadline.nanos);
        } else {
            deadline.heard = false;
            deadline.enter(replica.isPunctual(deadline.id) ? punctualOverdue : overdue,
                    Math.max(1, replica.instanceCount(deadline.id)));
        }
    }

    private Map<LeaseId, Deadline> shard(LeaseId id) {
        return shards.get(Math.floorMod(id.value(), SHARDS));
    }

    private long now() {
        return nanoTime.getAsLong() - origin;
    }

    /** A list of leases with their total weight. */
    private static final class Tally extends Node {
        int weight;
    }

    /** A change that moves all deadlines later. It is garbage once every lease has applied it or was renewed. */
    private static final class Extension {
        final Consumer<Deadline> change;
        @Nullable
        Extension next;

        Extension(Consumer<Deadline> change) {
            this.change = change;
        }
    }

    private static final class Deadline extends Node {
        final LeaseId id;
        final long ttl;
        long nanos;

        /** Whether a stall has extended it to half its TTL since its last full TTL. */
        boolean extended;
        /** Whether it was granted or renewed in this term, and has not been overdue since. */
        boolean heard;
        Extension applied;
        @Nullable
        Tally tally;
        int weight;

        Deadline(Lease lease, Extension applied) {
            this.id = lease.id();
            this.ttl = lease.ttl().toNanos();
            this.applied = applied;
        }

        void reset(long now) {
            nanos = now + ttl;
            extended = false;
        }

        /** Applies pending extensions, and returns the deadline. */
        long current() {
            for (Extension pending = applied.next; pending != null; pending = pending.next) {
                pending.change.accept(this);
                applied = pending;
            }
            return nanos;
        }

        void enter(Tally list, int newWeight) {
            leave();
            list.add(this);
            list.weight += newWeight;
            tally = list;
            weight = newWeight;
        }

        void leave() {
            unlink();
            if (tally != null) {
                tally.weight -= weight;
                tally = null;
            }
        }
    }
}
