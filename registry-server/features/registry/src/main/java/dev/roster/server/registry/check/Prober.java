package dev.roster.server.registry.check;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.platform.FairLimit;
import dev.roster.server.registry.CheckHeaders;
import dev.roster.server.registry.CheckState;
import dev.roster.server.registry.InstanceHealth;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegistryException.InstanceNotFoundException;
import dev.roster.server.registry.RegistryException.RegistrationContendedException;
import dev.roster.server.registry.instance.Check;
import dev.roster.server.registry.instance.CheckMethod;
import dev.roster.server.registry.instance.CheckStatus;
import dev.roster.server.registry.instance.Endpoint;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.store.StoreException;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Schedules the active checks assigned to this member. The first run comes at a random time within the interval, to
 * spread out checks that were registered together. Call {@link #tick} from one thread; probes run on others.
 */
final class Prober {

    /**
     * Limit (Service discovery): Concurrent check calls of a member; further ones wait, and the longest waiting goes first.
     *
     * <p>Each holds a socket for at most its timeout.
     */
    static final int MAX_CALLS = 256;

    private static final Logger log = LoggerFactory.getLogger(Prober.class);

    private final InstanceHealth health;
    private final CheckHeaders headers;
    private final AtomicBoolean encrypting = new AtomicBoolean();
    private final Caller caller;
    private final LongSupplier nanoTime;
    private final RandomGenerator random;
    private final Executor executor;
    private final FairLimit<ServiceKey> ofServices = new FairLimit<>(MAX_CALLS);

    /** With a larger reserve, since one namespace may have enough services to use up theirs. */
    private final FairLimit<NamespaceName> ofNamespaces = new FairLimit<>(MAX_CALLS, MAX_CALLS / 4);
    private final Counter made;
    private Map<Subject, Series> running = new HashMap<>();

    Prober(InstanceHealth health, CheckHeaders headers, Caller caller, LongSupplier nanoTime, RandomGenerator random,
            Executor executor,
            MeterRegistry meters) {
        this.health = health;
        this.headers = headers;
        this.caller = caller;
        this.nanoTime = nanoTime;
        this.random = random;
        this.executor = executor;
        this.made = Counter.builder("roster.registry.checks.made").description("Health probes sent by this member")
                .register(meters);
    }

    /** Probes an instance and blocks for the result. */
    interface Caller extends AutoCloseable {
        Result call(Endpoint endpoint, CheckMethod.Call check);

        @Override
        default void close() {
            // Most implementations hold no resources.
        }
    }

    private record Subject(InstanceKey instance, Check check) {}

    /** @param late nanoseconds since it became due */
    private record Due(RegisteredInstance instance, CheckState state, CheckMethod.Call method, Series series,
            long late) {}

    /** The results of one check so far. */
    private static final class Series {
        private long due;
        private boolean calling;
        private int passed;
        private int failed;

        Series(long due) {
            this.due = due;
        }

        /** Counts a result; returns whether the success or failure threshold is reached. */
        synchronized boolean isEnough(CheckStatus status, CheckMethod.Schedule schedule) {
            passed = status == CheckStatus.CRITICAL ? 0 : passed + 1;
            failed = status == CheckStatus.CRITICAL ? failed + 1 : 0;
            return passed >= schedule.successes() || failed >= schedule.failures();
        }

        /** Negative unless a call is due. */
        synchronized long late(long now) {
            return calling ? -1 : now - due;
        }

        synchronized void begin(long now, long interval) {
            calling = true;
            // Runs missed under load are skipped.
            due = Math.max(due + interval, now);
        }

        synchronized void end() {
            calling = false;
        }
    }

    /** Starts the checks that are due. */
    void tick(List<RegisteredInstance> own) {
        long now = nanoTime.getAsLong();
        Map<Subject, Series> next = new HashMap<>();
        List<Due> due = new ArrayList<>();
        for (RegisteredInstance instance : own) {
            for (CheckState state : instance.checks()) {
                if (state.check().method() instanceof CheckMethod.Call method) {
                    Subject subject = new Subject(instance.key(), state.check());
                    Series series = Objects.requireNonNullElseGet(running.get(subject),
                            () -> new Series(now + random.nextLong(method.schedule().interval().toNanos())));
                    next.put(subject, series);
                    long late = series.late(now);
                    if (late >= 0) {
                        due.add(new Due(instance, state, method, series, late));
                    }
                }
            }
        }
        running = next;
        // While hanging calls leave too little room, the same checks must not get it every time.
        due.sort(Comparator.comparingLong(Due::late).reversed());
        due.forEach(one -> start(one.instance, one.state, one.method, one.series, now));
        encrypt(own.stream().filter(instance -> headers.canEncrypt(instance.registration())).toList());
    }

    /** Encrypts the headers that an earlier release stored or a restore brought back. */
    private void encrypt(List<RegisteredInstance> plain) {
        if (plain.isEmpty() || !encrypting.compareAndSet(false, true)) {
            return;
        }
        executor.execute(() -> {
            try {
                plain.forEach(instance -> headers.encryptStored(instance.key()));
            } catch (RuntimeException e) {
                log.debug("Could not encrypt the headers of a check, retrying", e);
            } finally {
                encrypting.set(false);
            }
        });
    }

    /** Returns nothing while the key is unavailable. That says nothing about the instance, so its check keeps its status. */
    private Optional<CheckMethod.Call> decrypt(Subject subject, CheckMethod.Call method) {
        try {
            return Optional.of(method instanceof CheckMethod.Http http
                    ? headers.decrypt(subject.instance().service().namespace(), http)
                    : method);
        } catch (RuntimeException e) {
            log.warn("Check {} of {} is skipped, because its headers cannot be decrypted: {}", subject.check().id(),
                    subject.instance(), e.getMessage());
            return Optional.empty();
        }
    }

    private void start(RegisteredInstance instance, CheckState state, CheckMethod.Call method, Series series,
            long now) {
        Subject subject = new Subject(instance.key(), state.check());
        ServiceKey service = instance.key().service();
        if (ofServices.room(service) == 0 && ofNamespaces.room(service.namespace()) == 0) {
            return;
        }
        series.begin(now, method.schedule().interval().toNanos());
        count(service, 1);
        executor.execute(() -> {
            try {
                decrypt(subject, method).ifPresent(call -> {
                    made.increment();
                    take(subject, state, method.schedule(), series,
                            caller.call(instance.registration().endpoint(), call));
                });
            } finally {
                series.end();
                count(service, -1);
            }
        });
    }

    private void count(ServiceKey service, int calls) {
        ofServices.take(service, calls);
        ofNamespaces.take(service.namespace(), calls);
    }

    private void take(Subject subject, CheckState state, CheckMethod.Schedule schedule, Series series,
            Result result) {
        boolean enough = series.isEnough(result.status(), schedule);
        // A result that only changes the output need not reach the threshold.
        boolean counts = enough || state.status() == result.status();
        if (!counts || !health.isNews(subject.instance(), state, result.status(), result.output())) {
            return;
        }
        try {
            health.record(subject.instance(), subject.check(), result.status(), result.output());
        } catch (StoreException | InstanceNotFoundException | RegistrationContendedException e) {
            // Instance gone, write conflict or no leader: the next result tries again.
            log.debug("A result of check {} of {} is not recorded", subject.check().id(), subject.instance(), e);
        }
    }
}
