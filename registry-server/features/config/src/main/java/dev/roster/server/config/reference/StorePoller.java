package dev.roster.server.config.reference;

import dev.roster.api.secrets.StoreFailure;
import dev.roster.server.config.reference.OpenStores.Read;
import dev.roster.server.config.secret.ReferenceValues;
import dev.roster.server.config.secret.SecretException;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.environment.Environment;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.AuditLog;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.RestoreMark;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Polls the secret stores on the leader, each in a thread of its own. Call it from one thread. */
public final class StorePoller {

    private static final Duration REST = Duration.ofSeconds(1);
    private static final Duration RETRY = Duration.ofSeconds(10);

    private static final Logger log = LoggerFactory.getLogger(StorePoller.class);

    private final Store store;
    private final SecretVault vault;
    private final OpenStores clients;
    private final AuditLog audit;
    private final Executor threads;
    private final InstantSource clock;
    private final Counter reads;
    private final Map<Key, Schedule> schedules = new HashMap<>();
    private long lastRestore;

    public StorePoller(Store store, SecretVault vault, OpenStores clients, AuditLog audit, Executor threads,
            InstantSource clock,
            MeterRegistry meters) {
        this.store = store;
        this.vault = vault;
        this.clients = clients;
        this.audit = audit;
        this.threads = threads;
        this.clock = clock;
        this.reads = Counter.builder("roster.config.references.reads")
                .description("Secrets that polls have asked their stores for")
                .register(meters);
        for (StoreFailure.Cause cause : StoreFailure.Cause.values()) {
            Gauge.builder("roster.config.references.failing",
                    () -> states(store).flatMap(state -> state.failures().values().stream())
                            .filter(one -> one.cause() == cause).count())
                    .description("References whose values cannot be refreshed from their secret stores")
                    .tag("cause", StoreSettings.label(cause)).register(meters);
        }
        Gauge.builder("roster.config.references.stale",
                () -> states(store).flatMap(state -> state.staleSince().values().stream())
                        .mapToLong(since -> Duration.between(since, clock.instant()).toSeconds()).max().orElse(0))
                .baseUnit("seconds").description("The longest time for which a reference has not been refreshed")
                .register(meters);
    }

    private static Stream<StoreState> states(Store store) {
        return store.view().read(StoreState.ALL, Integer.MAX_VALUE).keys().stream().map(StoreState::read);
    }

    /** Starts the polls that are due. */
    public void round() {
        ReadView view = store.view();
        clients.keepOnly(key -> view.find(key).isPresent());
        // A restore may bring back references that nothing has kept current.
        long restore = RestoreMark.read(view).revision();
        schedules.keySet().removeIf(key -> restore != lastRestore || view.find(key).isEmpty());
        lastRestore = restore;
        for (KeyValue stored : view.read(StoreBinding.ALL, Integer.MAX_VALUE).keys()) {
            if (Environment.isDeleted(view, StoreBinding.read(stored).namespace())) {
                continue;
            }
            Schedule schedule = schedules.get(stored.key());
            if (schedule == null || (!schedule.running && !schedule.settings.equals(stored.modified()))) {
                schedule = new Schedule(stored);
                schedules.put(stored.key(), schedule);
            }
            schedule.startIfDue(view);
        }
    }

    /** For a follower, in place of a round. It polls everything at once when it becomes the leader. */
    public void follow() {
        schedules.clear();
        clients.keepOnly(key -> store.view().find(key).isPresent());
    }

    /** When the secrets of one store are due. It belongs to the polling thread while that is running. */
    private final class Schedule {
        private final StoreBinding binding;
        private final Revision settings;
        private final ReadQueue queue = new ReadQueue(clock);
        private Revision seen = Revision.ZERO;
        private Revision polled = Revision.ZERO;
        private Instant lastRound = Instant.EPOCH;
        private Instant lastStart = Instant.EPOCH;
        private Duration pause = Duration.ZERO;
        private boolean adopted;
        private volatile boolean running;

        Schedule(KeyValue stored) {
            this.binding = StoreBinding.read(stored);
            this.settings = stored.modified();
        }

        void startIfDue(ReadView view) {
            if (running) {
                return;
            }
            Instant now = clock.instant();
            boolean all = hasPassed(pause, lastRound, now) || (hasPassed(REST, lastRound, now)
                    && view.find(binding.refreshKey()).filter(request -> request.modified().isAfter(polled))
                            .isPresent());
            if (all || hasPassed(REST, lastStart, now) || queue.isAnyRotating(now)) {
                running = true;
                lastStart = now;
                threads.execute(() -> run(view, all, now));
            }
        }

        private void run(ReadView view, boolean all, Instant now) {
            try {
                if (all) {
                    lastRound = now;
                    polled = view.revision();
                    pause = binding.pollInterval();
                }
                // A new reference cannot wait: its write may have seen a rotation that other items lack, and its TTL is unknown.
                boolean due = all || queue.isAnyDue(now)
                        || !view.isUnchanged(ReferenceValues.keys(binding.namespace()), seen);
                seen = view.revision();
                if (due
                        && !AuditContext.outside(() -> poll(view, all, now))) {
                    pause = Duration.ZERO;
                }
                if (!queue.isEmpty()) {
                    maintainCredential();
                }
            } catch (RuntimeException e) {
                // Top of the thread: nothing above handles this.
                retrySoon();
                log.atLevel(all && !(e instanceof SecretException) ? Level.WARN : Level.DEBUG).setCause(e)
                        .log("The poll of {} in namespace {} has failed and is tried again", binding.name(),
                                binding.namespace());
            } finally {
                running = false;
            }
        }

        private boolean poll(ReadView view, boolean all, Instant now) {
            StorePoll poll = new StorePoll(store, vault, audit, view, binding, !adopted, now);
            Map<String, Set<String>> uses = poll.uses();
            queue.update(uses, all);
            if (!all && !queue.isAnyDue(now)) {
                return true;
            }
            boolean stored = poll.finish(queue.readDue(this::read), clock.instant());
            adopted |= stored;
            if (all) {
                clients.versions.keepOnly(binding, uses.keySet());
            }
            return stored;
        }

        private Read read(String path) {
            reads.increment();
            Read read = clients.read(vault, binding, path);
            if (read.isOutage() && read.delay() == null) {
                retrySoon();
            }
            return read;
        }

        private void maintainCredential() {
            StoreClient client = clients.client(vault, binding);
            client.keepSignedIn();
            try {
                CredentialExpiry.update(store.view(), binding, client.credentialExpiry().orElse(null), clock.instant())
                        .ifPresent(txn -> AuditContext.outside(() -> Outcome.await(store.commit(txn))));
            } catch (StoreReadException _) {
                // What is known stays, and the next read reports the failure.
            }
        }

        private void retrySoon() {
            pause = Collections.min(List.of(pause, RETRY));
        }

        /** A time in the future comes from a clock that was set back, and is not waited for. */
        private static boolean hasPassed(Duration time, Instant since, Instant now) {
            return Duration.between(since, now).abs().compareTo(time) >= 0;
        }
    }
}
