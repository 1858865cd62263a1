package dev.roster.server.registry.check;

import dev.roster.server.registry.CheckHeaders;
import dev.roster.server.registry.CheckState;
import dev.roster.server.registry.InstanceHealth;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegistryException.InstanceNotFoundException;
import dev.roster.server.registry.RegistryException.RegistrationContendedException;
import dev.roster.server.registry.instance.Check;
import dev.roster.server.registry.instance.CheckMethod;
import dev.roster.server.registry.instance.CheckStatus;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Evaluates the checks of the instances assigned to this member: runs active checks, records expired reports, removes
 * instances that were critical for too long, and ends flap damping.
 *
 * <p>Call {@link #tick} from one thread, about once a second. Nothing is recorded twice, and failed writes are retried
 * on the next tick. <h2>When a report has expired</h2> This applies to TTL checks that are not yet critical. If this
 * member has seen a valid report, the check expires as soon as that report is gone. If it has seen none, because the
 * instance is new or was just reassigned, the instance first gets a full TTL on this member's clock.
 */
public final class CheckEvaluator implements AutoCloseable {

    /** Limits concurrent writes, so that a mass failure does not fill the store's queue. */
    private static final int MAX_RECORDED_TOGETHER = 64;

    private static final Logger log = LoggerFactory.getLogger(CheckEvaluator.class);

    private final InstanceHealth health;
    private final String self;
    private final InstantSource clock;
    private final LongSupplier nanoTime;
    private final Executor executor;
    private final Runners runners;
    private final CheckedInstances instances;
    private final Prober.Caller caller;
    private final Prober prober;
    private final Counter expired;
    private final Counter removed;
    private Map<Subject, Deadline> deadlines = new HashMap<>();
    private volatile int share;

    /**
     * Creates the evaluator.
     *
     * @param self name of this member
     * @param clock compared with stored timestamps to measure how long a check was critical
     * @param nanoTime a monotonic clock for deadlines
     * @param random generates lease ids
     * @param executor runs the writes, which block on the store
     * @param meters receives the number of assigned instances and the outcomes
     * @param policy restrictions on active checks
     */
    public CheckEvaluator(Store store, InstanceHealth health, CheckHeaders headers, String self, InstantSource clock,
            LongSupplier nanoTime,
            RandomGenerator random, Executor executor, MeterRegistry meters, CallPolicy policy) {
        this(store, health, headers, self, clock, nanoTime, random, executor, meters,
                new Probe(policy, InetAddress::getAllByName, nanoTime));
    }

    CheckEvaluator(Store store, InstanceHealth health, CheckHeaders headers, String self, InstantSource clock,
            LongSupplier nanoTime,
            RandomGenerator random, Executor executor, MeterRegistry meters, Prober.Caller caller) {
        this.health = health;
        this.self = self;
        this.clock = clock;
        this.nanoTime = nanoTime;
        this.executor = executor;
        this.runners = new Runners(store, self, random);
        this.instances = new CheckedInstances(store);
        this.caller = caller;
        this.prober = new Prober(health, headers, caller, nanoTime, random, executor, meters);
        this.expired = Counter.builder("roster.registry.checks.expired")
                .description("Self-reported checks that timed out").register(meters);
        this.removed = Counter.builder("roster.registry.checks.removed")
                .description("Instances that were removed because a check was critical for too long").register(meters);
        Gauge.builder("roster.registry.checks.instances", this, keeper -> keeper.share)
                .description("Instances whose checks this member evaluates").register(meters);
    }

    private record Subject(InstanceKey instance, Check check) {}

    /**
     * The deadline for a report.
     *
     * @param seen whether a valid report was seen
     * @param nanos the deadline if none was seen
     */
    private record Deadline(boolean seen, long nanos) {}

    /** Evaluates every instance assigned to this member. */
    public void tick() {
        try {
            instances.follow();
            Assignment assignment = assignment();
            List<RegisteredInstance> own = instances.all().stream()
                    .filter(instance -> assignment.isOf(self, instance.key())).toList();
            share = own.size();
            prober.tick(own);
            carryOut(judge(own));
        } catch (StoreException e) {
            log.debug("Could not evaluate health checks, retrying", e);
        }
    }

    /** Taking part costs quorum rounds every second, so a member does so only while checks exist. */
    private Assignment assignment() {
        if (instances.all().isEmpty()) {
            runners.leave();
            return new Assignment(Set.of());
        }
        runners.announce();
        return runners.assignment();
    }

    @Override
    public void close() {
        instances.close();
        caller.close();
        leave();
    }

    /** Counts an expired report that this member recorded outside its own evaluation. */
    public void countExpired() {
        expired.increment();
    }

    /** Withdraws this member from running checks until the next tick. */
    public void leave() {
        try {
            runners.leave();
        } catch (StoreException e) {
            log.debug("Other members will detect that this member has stopped evaluating checks", e);
        }
    }

    private List<Runnable> judge(List<RegisteredInstance> own) {
        List<Runnable> changes = new ArrayList<>();
        Map<Subject, Deadline> next = new HashMap<>();
        for (RegisteredInstance instance : own) {
            if (health.isSteadyAgain(instance)) {
                changes.add(() -> settle(instance.key()));
            }
            for (CheckState state : instance.checks()) {
                if (isDead(instance, state)) {
                    changes.add(() -> remove(instance, state));
                } else if (isOverdue(instance, state, next)) {
                    changes.add(() -> expire(instance.key(), state.check()));
                }
            }
        }
        deadlines = next;
        return changes;
    }

    /** Re-registration restarts the timer, because the check may not have run since. */
    private boolean isDead(RegisteredInstance instance, CheckState state) {
        Duration after = state.check().deregisterAfter();
        Instant since = state.since().isAfter(instance.registeredAt()) ? state.since() : instance.registeredAt();
        return after != null && state.status() == CheckStatus.CRITICAL
                && Duration.between(since, clock.instant()).compareTo(after) >= 0;
    }

    private boolean isOverdue(RegisteredInstance instance, CheckState state, Map<Subject, Deadline> next) {
        if (!(state.check().method() instanceof CheckMethod.Report report) || state.status() == CheckStatus.CRITICAL) {
            return false;
        }
        Subject subject = new Subject(instance.key(), state.check());
        if (health.isReported(instance.key(), state.check().id())) {
            next.put(subject, new Deadline(true, 0));
            return false;
        }
        Deadline deadline = deadlines.getOrDefault(subject,
                new Deadline(false, nanoTime.getAsLong() + report.ttl().toNanos()));
        next.put(subject, deadline);
        return deadline.seen() || deadline.nanos() - nanoTime.getAsLong() <= 0;
    }

    private void expire(InstanceKey instance, Check check) {
        if (Outcome.await(health.expire(instance, check))) {
            expired.increment();
        }
    }

    private void settle(InstanceKey instance) {
        if (health.settle(instance)) {
            log.info("Instance {} has stopped flapping", instance);
        }
    }

    private void remove(RegisteredInstance instance, CheckState state) {
        if (health.removeUnchanged(instance)) {
            removed.increment();
            log.info("Instance {} is removed: check {} is critical since {}", instance.key(), state.check().id(),
                    state.since());
        }
    }

    private void carryOut(List<Runnable> changes) {
        for (int from = 0; from < changes.size(); from += MAX_RECORDED_TOGETHER) {
            List<CompletableFuture<Void>> running = changes
                    .subList(from, Math.min(changes.size(), from + MAX_RECORDED_TOGETHER)).stream()
                    .map(change -> CompletableFuture.runAsync(() -> attempt(change), executor)).toList();
            running.forEach(CompletableFuture::join);
        }
    }

    private static void attempt(Runnable change) {
        try {
            change.run();
        } catch (StoreException | InstanceNotFoundException | RegistrationContendedException e) {
            // Instance gone, write conflict or no leader: the next tick evaluates again.
            log.debug("A change of a check is left to the next tick", e);
        }
    }
}
