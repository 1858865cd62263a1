package dev.roster.server.store.raft;

import dev.roster.server.store.Command;
import dev.roster.server.store.Command.ExpireLeases;
import dev.roster.server.store.CommandResult;
import dev.roster.server.store.CommandResult.LeaseGranted;
import dev.roster.server.store.CommandResult.LeasesRevoked;
import dev.roster.server.store.CommandResult.Restored;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.StoreException.OutcomeUnknownException;
import dev.roster.server.store.state.StateMachine;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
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
final class LeaseExpirer {

    private static final Logger LOG = LoggerFactory.getLogger(LeaseExpirer.class);

    /** Leases expired by one command: a thousand instances of a crashed host fit in one log entry. */
    private static final int MAX_REVOKED_TOGETHER = 1024;

    private final StateMachine replica;
    private final Function<Command, CompletableFuture<CommandResult>> proposals;
    private final LeaseDeadlines deadlines;
    private final SelfPreservation holdBack;
    private final LeaseGracePeriod silence;
    private final LeaseMetrics metrics;

    /** Expiry proposals with an unknown outcome; they may still be applied. */
    private final Queue<ExpireLeases> unresolved = new ConcurrentLinkedQueue<>();

    private final AtomicBoolean claiming = new AtomicBoolean();

    /** The term in which this member leads, 0 if it does not. Written under the lock. */
    private volatile long term;

    /** Whether the claim for the term is applied, and none for a later one. Written under the lock. */
    private volatile boolean judging;

    LeaseExpirer(StateMachine replica, Function<Command, CompletableFuture<CommandResult>> proposals,
            LeaseGracePeriod silence, LongSupplier nanoTime, HoldBackRules rules, MeterRegistry meters) {
        this.replica = replica;
        this.proposals = proposals;
        this.deadlines = new LeaseDeadlines(nanoTime, replica::isPunctual);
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
    void lead(long newTerm) {
        synchronized (this) {
            stop();
            term = newTerm;
        }
        claim();
    }

    /** Stops expiring leases. */
    synchronized void follow() {
        stop();
        term = 0;
    }

    private void stop() {
        judging = false;
        unresolved.clear();
        silence.forgetQuestion();
        holdBack.begin();
        deadlines.end();
    }

    /** Returns whether this member is in charge of lease expiry, according to its replica. */
    boolean isLeading() {
        return judging;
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
        List<LeaseId> unknown = new ArrayList<>();
        for (LeaseId id : ids) {
            if (!deadlines.renew(id)) {
                unknown.add(id);
            }
        }
        return unknown;
    }

    /** Returns how long a lease has to live, 0 or more; empty if this member does not know it (yet, or any more). */
    Optional<Duration> remaining(LeaseId id) {
        return deadlines.remaining(id);
    }

    /** Returns this member's expiry state as of the last tick. */
    ExpiryState state() {
        return judging ? holdBack.state() : ExpiryState.NONE;
    }

    /** Expires the leases kept by self-preservation, starting with the next tick. */
    void release() {
        holdBack.release();
    }

    /**
     * Proposes the expiry of overdue leases, unless self-preservation is active or keep-alives could not be received.
     * Call a few times a second.
     */
    void tick() {
        long judgedIn = term;
        if (!judging || judgedIn == 0) {
            claim();
            return;
        }
        for (ExpireLeases again = unresolved.poll(); again != null; again = unresolved.poll()) {
            end(new ExpireLeases(again.term(), again.ids().stream().filter(deadlines::isEnding).toList()));
        }
        if (silence.takeOtherServes()) {
            deadlines.extendToHalfPeriod();
        }
        boolean wasSilent = silence.isOn();
        if (wasSilent && !endSilence()) {
            return;
        }
        LeaseDeadlines.Census census = deadlines.census();
        boolean mayEnd = holdBack.mayEnd(census.live(), census.overdue()) && census.overdue() > 0;
        if (!mayEnd && census.punctualOverdue() == 0) {
            silence.forgetQuestion();
            return;
        }
        // A majority's response has just ended the silence. Asking again would start another if responses are slow.
        if ((!wasSilent && !silence.hasMajority()) || silence.isOn()) {
            // isOn() is checked again: the process may have paused since, which makes all leases overdue.
            return;
        }
        if (mayEnd) {
            ExpireLeases expired = new ExpireLeases(judgedIn, deadlines.takeExpired(MAX_REVOKED_TOGETHER, false));
            holdBack.ended(expired.ids().size());
            end(expired);
        }
        if (census.punctualOverdue() > 0) {
            end(new ExpireLeases(judgedIn, deadlines.takeExpired(MAX_REVOKED_TOGETHER, true)));
        }
    }

    /** If the silence is over, extends leases so that clients can renew them; returns whether it is over. */
    private boolean endSilence() {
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

    private void end(ExpireLeases expired) {
        var _ = proposals.apply(expired).whenComplete((result, error) -> {
            if (result instanceof LeasesRevoked revoked) {
                metrics.recordExpired(revoked.ids().size());
            } else if (error instanceof OutcomeUnknownException) {
                // They may expire at any moment, so a keep-alive must not succeed.
                unresolved.add(expired);
            } else {
                LOG.debug("{} expired leases could not be revoked, retrying", expired.ids().size(), error);
                deadlines.putBack(expired.ids());
                holdBack.ended(-(int) expired.ids().stream().filter(id -> !replica.isPunctual(id)).count());
            }
        });
    }

    private synchronized void onApplied(@Nullable Command command, @Nullable CommandResult result) {
        if (term == 0) {
            return;
        }
        if (replica.judgingTerm() != term) {
            judging = false;
            return;
        }
        if (!judging || command == null || result instanceof Restored) {
            deadlines.begin(replica.leases());
            judging = true;
        } else if (result instanceof LeaseGranted granted) {
            deadlines.start(granted.id(), granted.ttl());
        } else if (result instanceof LeasesRevoked revoked) {
            deadlines.remove(revoked.ids());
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
                    .description("Leases that expired without a heartbeat; leader only")
                    .register(registry);
            Gauge.builder("roster.lease.live", state, now -> now.get().leases())
                    .description("Leases that the leader watches, without those of keys").strongReference(true)
                    .register(registry);
            Gauge.builder("roster.lease.overdue", state, now -> now.get().overdue())
                    .description("Leases past their deadline and not yet expired; leader only")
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
