package dev.roster.server.store.raft.lease;

import dev.roster.server.store.Command;
import dev.roster.server.store.Command.ExpireLeases;
import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.CommandResult;
import dev.roster.server.store.CommandResult.LeaseGranted;
import dev.roster.server.store.CommandResult.LeasesRevoked;
import dev.roster.server.store.CommandResult.Restored;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.StoreException.OutcomeUnknownException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.raft.ExpiryState;
import dev.roster.server.store.raft.HoldBackRules;
import dev.roster.server.store.state.StateMachine;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Expires leases while this member leads: records keep-alives and proposes the expiry of overdue leases.
 *
 * <p>A deposed leader does not notice at once, and its proposals may reach the log through its successor, which has
 * accepted keep-alives meanwhile. So a new leader first writes a claim with its term to the log ({@link ExpireLeases})
 * and starts once that is applied locally. An expiry from an earlier term is either applied before the claim or has no
 * effect. A leader that sees a claim of a later term stops expiring leases.
 *
 * <p>Thread-safe.
 */
public final class LeaseExpirer {

    private static final Logger LOG = LoggerFactory.getLogger(LeaseExpirer.class);

    /** Keys that one command deletes, which bounds how long it delays the writes behind it. */
    static final int MAX_KEYS_PER_COMMAND = 1024;

    /** Commands after one check of the majority. They are proposed one by one, so that other writes get in between. */
    private static final int COMMANDS_PER_ROUND = 8;

    private final StateMachine replica;
    private final Function<Command, CompletableFuture<CommandResult>> proposals;
    private final LongSupplier nanoTime;
    private final SelfPreservation holdBack;
    private final LeaseGracePeriod silence;
    private final LeaseMetrics metrics;

    /** Expiry proposals with an unknown outcome; they may still be applied. */
    private final Queue<Expiry> unresolved = new ConcurrentLinkedQueue<>();

    private final AtomicBoolean claiming = new AtomicBoolean();

    /** The term in which this member leads, 0 if it does not. Written under the lock. */
    private volatile long term;

    /** Null unless the claim for the term is applied, and none for a later one. Written under the lock. */
    private volatile @Nullable LeaseDeadlines current;

    private volatile CompletableFuture<Boolean> round = CompletableFuture.completedFuture(true);

    /** Left for the next tick, so that no lease becomes overdue between a census and its consequences. */
    private final AtomicReference<@Nullable Hold> interrupted = new AtomicReference<>();

    /** Leases that were held before they got more time, as from an election. */
    private record Hold(Set<LeaseId> leases, Duration heldFor) {}

    /** The leases of one command, with their weights. */
    private record Expiry(long term, LeaseDeadlines deadlines, Map<LeaseId, Integer> leases, boolean punctual) {

        int weightOf(Collection<LeaseId> ids) {
            return ids.stream().mapToInt(id -> leases.getOrDefault(id, 0)).sum();
        }

        int preservedWeight() {
            return punctual ? 0 : weightOf(leases.keySet());
        }
    }

    public LeaseExpirer(StateMachine replica, Function<Command, CompletableFuture<CommandResult>> proposals,
            LeaseGracePeriod silence, LongSupplier nanoTime, HoldBackRules rules, MeterRegistry meters) {
        this.replica = replica;
        this.proposals = proposals;
        this.nanoTime = nanoTime;
        this.holdBack = new SelfPreservation(rules, nanoTime);
        this.silence = silence;
        this.metrics = new LeaseMetrics(meters, this::state);
        replica.addListener(this::onApplied);
    }

    /**
     * Claims lease expiry for this term. Every lease gets a full TTL when the claim is applied.
     *
     * @param newTerm the term in which this member leads
     */
    public void lead(long newTerm) {
        synchronized (this) {
            stop();
            term = newTerm;
        }
        claim();
    }

    /** Stops expiring leases. */
    public synchronized void follow() {
        stop();
        term = 0;
    }

    private void stop() {
        current = null;
        unresolved.clear();
        interrupted.set(null);
        silence.forgetQuestion();
        holdBack.begin();
        round = CompletableFuture.completedFuture(true);
    }

    /** Returns whether this member is in charge of lease expiry, according to its replica. */
    public boolean isLeading() {
        return current != null;
    }

    private void claim() {
        long claimed = term;
        if (claimed != 0 && claiming.compareAndSet(false, true)) {
            var _ = proposals.apply(new ExpireLeases(claimed, List.of()))
                    .whenComplete((result, error) -> claiming.set(false));
        }
    }

    /** Gives leases a full TTL and returns those that are unknown to this member or already expiring. */
    List<LeaseId> renew(Collection<LeaseId> ids) {
        LeaseDeadlines deadlines = current;
        List<LeaseId> unknown = new ArrayList<>();
        for (LeaseId id : ids) {
            if (deadlines == null || !deadlines.renew(id)) {
                unknown.add(id);
            }
        }
        return unknown;
    }

    /** Returns how long a lease has to live, 0 or more; empty if this member does not know it (yet, or any more). */
    Optional<Duration> remaining(LeaseId id) {
        return Optional.ofNullable(current).flatMap(deadlines -> deadlines.remaining(id));
    }

    /** Returns this member's expiry state as of the last tick. */
    ExpiryState state() {
        return isLeading() ? holdBack.state() : ExpiryState.NONE;
    }

    /** Expires the leases kept by self-preservation, starting with the next tick. */
    void release() {
        holdBack.release();
    }

    /**
     * Returns the leases that self-preservation keeps, and those of the marked ones that have not been renewed since.
     * An election, an outage or a member's start gives every lease more time, which would start the hold anew each time:
     * so the marked ones are overdue again from the next tick on.
     *
     * @param marked leases that an earlier call has returned, possibly on another member
     * @param heldFor since when
     */
    public Set<LeaseId> held(Set<LeaseId> marked, Duration heldFor) {
        LeaseDeadlines deadlines = current;
        if (deadlines == null) {
            return marked;
        }
        Set<LeaseId> silent = marked.stream().filter(deadlines::isUnheard).collect(Collectors.toSet());
        interrupted.set(new Hold(Set.copyOf(silent), heldFor));
        if (holdBack.state().heldBack()) {
            silent.addAll(deadlines.overdueLeases());
        }
        return silent;
    }

    private void resumeHold(LeaseDeadlines deadlines) {
        Hold hold = interrupted.getAndSet(null);
        if (hold == null) {
            return;
        }
        List<LeaseId> extended = hold.leases.stream().filter(deadlines::isExtended).toList();
        int weight = extended.stream().mapToInt(id -> Math.max(1, replica.instanceCount(id))).sum();
        if (weight > 0 && holdBack.resume(weight, replica.leaseWeight(), hold.heldFor)) {
            extended.forEach(deadlines::makeOverdue);
        }
    }

    /**
     * Proposes the expiry of overdue leases, unless self-preservation is active or keep-alives could not be received.
     * Call a few times a second.
     */
    public void tick() {
        long judgedIn = term;
        LeaseDeadlines deadlines = current;
        if (deadlines == null || judgedIn == 0 || judgedIn != term) {
            claim();
            return;
        }
        for (int left = unresolved.size(); left > 0; left--) {
            Optional.ofNullable(unresolved.poll()).ifPresent(again -> round = round.thenCompose(_ -> propose(again)));
        }
        if (silence.takeOtherServes()) {
            deadlines.extendToHalfPeriod();
        }
        boolean wasSilent = silence.isOn();
        if (wasSilent && !endSilence(deadlines)) {
            return;
        }
        resumeHold(deadlines);
        LeaseDeadlines.Census census = deadlines.census();
        // A partial count could hide a mass failure.
        boolean mayEnd = census.complete() && holdBack.mayEnd(census.live(), census.overdue()) && census.overdue() > 0;
        if (!round.isDone() || (!mayEnd && census.punctualOverdue() == 0)) {
            silence.forgetQuestion();
            return;
        }
        // A majority's response has just ended the silence. Asking again would start another if responses are slow.
        if ((!wasSilent && !silence.hasMajority()) || silence.isOn()) {
            // isOn() is checked again: the process may have paused since, which makes all leases overdue.
            return;
        }
        round = CompletableFuture.completedFuture(true);
        expire(judgedIn, deadlines, true);
        if (mayEnd) {
            expire(judgedIn, deadlines, false);
        }
    }

    private void expire(long judgedIn, LeaseDeadlines deadlines, boolean punctual) {
        for (int i = 0; i < COMMANDS_PER_ROUND; i++) {
            Expiry expiry = new Expiry(judgedIn, deadlines, deadlines.takeExpired(MAX_KEYS_PER_COMMAND, punctual),
                    punctual);
            if (expiry.leases.isEmpty()) {
                return;
            }
            holdBack.ended(expiry.preservedWeight());
            round = round.thenCompose(succeeded -> {
                if (succeeded) {
                    return propose(expiry);
                }
                putBack(expiry);
                return CompletableFuture.completedFuture(false);
            });
        }
    }

    /** If the silence is over, extends leases so that clients can renew them; returns whether it is over. */
    private boolean endSilence(LeaseDeadlines deadlines) {
        LeaseGracePeriod.Gap gap = silence.end();
        if (gap == null) {
            return false;
        }
        if (gap.outage()) {
            deadlines.restart();
            holdBack.begin();
        } else {
            deadlines.extendAfterStall(gap.paused());
        }
        return true;
    }

    /** Completes with whether the command was applied. */
    private CompletableFuture<Boolean> propose(Expiry expiry) {
        if (!expiry.deadlines.equals(current)) {
            return CompletableFuture.completedFuture(false);
        }
        List<LeaseId> ids = expiry.leases.keySet().stream().filter(expiry.deadlines::isEnding).toList();
        return proposals.apply(new ExpireLeases(expiry.term, ids)).handle((result, error) -> {
            if (result instanceof LeasesRevoked revoked) {
                metrics.recordExpired(expiry.weightOf(revoked.ids()));
            } else if (error instanceof OutcomeUnknownException) {
                // They may expire at any moment, so a keep-alive must not succeed.
                unresolved.add(expiry);
            } else {
                LOG.debug("{} expired leases could not be revoked, retrying", ids.size(), error);
                putBack(expiry);
            }
            return error == null;
        });
    }

    private void putBack(Expiry expiry) {
        if (expiry.deadlines.equals(current)) {
            expiry.deadlines.putBack(expiry.leases.keySet());
            holdBack.ended(-expiry.preservedWeight());
        }
    }

    private synchronized void onApplied(@Nullable Command command, @Nullable CommandResult result) {
        if (term == 0) {
            return;
        }
        if (replica.judgingTerm() != term) {
            current = null;
            return;
        }
        LeaseDeadlines deadlines = current;
        if (deadlines == null || command == null || result instanceof Restored) {
            current = new LeaseDeadlines(replica, nanoTime);
        } else if (result instanceof LeaseGranted granted) {
            deadlines.renew(granted.id());
        } else if (result instanceof LeasesRevoked revoked) {
            deadlines.removeEnded(revoked.ids());
        } else if (command instanceof Txn txn && !txn.leases().isEmpty() && result instanceof TxnResult done
                && done.succeeded()) {
            GrantLease grant = txn.leases().grant();
            if (grant != null) {
                deadlines.renew(grant.id());
            }
            deadlines.renew(txn.leases().renewed());
            deadlines.removeEnded(txn.leases().released());
        }
    }

    /** Lease metrics. The gauges are 0 on a member that does not lead. */
    static final class LeaseMetrics {

        private final Counter expired;

        /**
         * Registers the metrics.
         *
         * @param state supplies the gauge values; never returns null
         */
        LeaseMetrics(MeterRegistry registry, Supplier<ExpiryState> state) {
            expired = Counter.builder("roster.lease.expired")
                    .description("Leases that expired without a heartbeat, shared ones by instances; leader only")
                    .register(registry);
            Gauge.builder("roster.lease.live", state, now -> now.get().leases())
                    .description("Leases that the leader watches, shared ones by instances, none of keys")
                    .strongReference(true)
                    .register(registry);
            Gauge.builder("roster.lease.overdue", state, now -> now.get().overdue())
                    .description("Leases past their deadline, shared ones by instances; leader only")
                    .strongReference(true).register(registry);
            Gauge.builder("roster.lease.held.back", state, now -> now.get().heldBack() ? 1 : 0)
                    .description("1 while self-preservation suspends expiry; leader only")
                    .strongReference(true).register(registry);
        }

        void recordExpired(int leases) {
            expired.increment(leases);
        }
    }
}
