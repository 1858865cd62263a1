package dev.roster.server.config.delivery;

import dev.roster.server.config.GrayMark;
import dev.roster.server.config.ItemKey;
import dev.roster.server.store.Command.RevokeLeases;
import dev.roster.server.store.Key;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shares summaries of this member's reports with the other members through the store. Call {@link #tick} about once a
 * second from one thread; it blocks on the store. Failed writes are retried by the next call.
 */
public final class SharedReports implements AutoCloseable {

    /** How long a member's summaries outlive it. */
    static final Duration TTL = Duration.ofSeconds(10);

    /** Maximum changed items per round, which is one transaction. The rest follow in the next. */
    static final int MAX_ITEMS_OF_A_ROUND = 200;

    /** Maximum bytes per round, half the limit of a command; a summary has 150,000 characters at worst. */
    private static final int MAX_BYTES_OF_A_ROUND = 1024 * 1024;

    private static final Logger log = LoggerFactory.getLogger(SharedReports.class);

    /** The values that a summary is stored as. */
    private record Encoded(Value summary, Value states, Value masked, Value revisions, long rotatedAt) {
        static final int KEYS = 4;
        static final Encoded NONE = new Encoded(Value.EMPTY, Value.EMPTY, Value.EMPTY, Value.EMPTY, 0);

        static Encoded of(DeliverySummary shared, SortedMap<String, Integer> masked, long rotatedAt) {
            return shared.isEmpty()
                    ? NONE
                    : new Encoded(SummaryRecord.write(shared), StatesRecord.write(shared), MaskedRecord.write(masked),
                            RevisionsRecord.write(shared, rotatedAt), rotatedAt);
        }

        int size() {
            return summary.size() + states.size() + masked.size() + revisions.size();
        }
    }

    private final Store store;
    private final DeliveryReports reports;
    private final String self;
    private final RandomGenerator random;
    private final BooleanSupplier alone;
    private final Counter written;
    private final Map<ItemKey, Encoded> told = new HashMap<>();
    private LeaseId lease = LeaseId.NONE;

    /**
     * Creates the job; nothing is written before the first {@link #tick}.
     *
     * @param self name of this member
     * @param random generates lease ids
     * @param alone whether this is the only member
     */
    public SharedReports(Store store, DeliveryReports reports, String self, RandomGenerator random,
            BooleanSupplier alone, MeterRegistry meters) {
        this.store = store;
        this.reports = reports;
        this.self = self;
        this.random = random;
        this.alone = alone;
        this.written = Counter.builder("roster.config.reports.shared")
                .description("Transactions that shared reports with other members").register(meters);
    }

    /** Writes the summaries that have changed since the last call. */
    public void tick() {
        reports.expire(told.keySet());
        if (alone.getAsBoolean()) {
            return;
        }
        try {
            renew();
            tell();
        } catch (StoreException e) {
            log.debug("Could not share configuration reports with other members, retrying", e);
        }
    }

    /** Removes this member's summaries. */
    @Override
    public void close() {
        try {
            leave();
        } catch (StoreException e) {
            log.debug("This member's shared reports will expire with its lease", e);
        }
    }

    private void tell() {
        // A rotation outdates clients that report nothing new.
        ToLongFunction<ItemKey> rotations = reports.rotations();
        reports.changed.add(told.entrySet().stream()
                .filter(one -> one.getValue().rotatedAt() != rotations.applyAsLong(one.getKey())).map(Map.Entry::getKey)
                .collect(Collectors.toSet()));
        Set<ItemKey> changed = reports.changed.take(MAX_ITEMS_OF_A_ROUND);
        // A gray release depends on the health of its clients, which a crashed one does not report.
        ReadView view = store.view();
        told.keySet().stream().filter(item -> view.find(GrayMark.of(item)).isPresent()).forEach(changed::add);
        boolean done = false;
        try {
            Map<ItemKey, Encoded> next = next(changed);
            if (!next.isEmpty()) {
                write(next);
            }
            done = true;
        } finally {
            if (!done) {
                // The write's outcome may be unknown: rewrite everything under a new lease. The old one expires.
                reports.changed.add(changed);
                forget();
            }
        }
        if (told.isEmpty()) {
            leave();
        }
    }

    /** Returns what is to be written, {@link Encoded#NONE} for what is to be deleted. */
    private Map<ItemKey, Encoded> next(Set<ItemKey> changed) {
        Map<ItemKey, Encoded> next = new HashMap<>();
        int bytes = 0;
        // Before the summaries, so that none passes for newer than it is.
        Map<ItemKey, Long> rotatedAt = changed.stream()
                .collect(Collectors.toMap(item -> item, reports.rotations()::applyAsLong));
        Map<ItemKey, SortedMap<String, Integer>> masked = reports.withoutSecrets(changed);
        for (Map.Entry<ItemKey, DeliverySummary> entry : reports.summaries(changed).entrySet()) {
            ItemKey item = entry.getKey();
            DeliverySummary summary = entry.getValue();
            Encoded value = Encoded.of(summary.shared(), masked.getOrDefault(item, new TreeMap<>()),
                    rotatedAt.getOrDefault(item, 0L));
            if (value.equals(told.getOrDefault(item, Encoded.NONE))) {
                continue;
            }
            if (next.size() == Txn.MAX_OPERATIONS / Encoded.KEYS
                    || (bytes > 0 && bytes + value.size() > MAX_BYTES_OF_A_ROUND)) {
                reports.changed.add(Set.of(item));
                continue;
            }
            bytes += value.size();
            next.put(item, value);
        }
        return next;
    }

    private void write(Map<ItemKey, Encoded> next) {
        if (lease.isNone()) {
            lease = Outcome.await(store.grant(TTL, random::nextLong)).id();
        }
        List<Operation> operations = new ArrayList<>();
        next.forEach((item, value) -> {
            Key key = SummaryRecord.key(item, self);
            operations.add(store(key, value.summary()));
            operations.add(store(StatesRecord.key(key), value.states()));
            operations.add(store(MaskedRecord.key(key), value.masked()));
            operations.add(store(RevisionsRecord.key(key), value.revisions()));
        });
        Outcome.await(store.commit(Txn.of(operations.toArray(Operation[]::new))));
        written.increment();
        next.forEach((item, value) -> {
            if (value.equals(Encoded.NONE)) {
                told.remove(item);
            } else {
                told.put(item, value);
            }
        });
    }

    private Operation store(Key key, Value value) {
        return value.equals(Value.EMPTY)
                ? new DeleteKeys(key).withoutPrevious()
                : new PutKey(key, value, lease).withoutPrevious();
    }

    /** Renews the lease. If it has expired during a store outage, all summaries are written again. */
    private void renew() {
        if (!lease.isNone() && !Outcome.await(store.keepAlive(Set.of(lease))).isEmpty()) {
            forget();
        }
    }

    private void forget() {
        lease = LeaseId.NONE;
        reports.changed.add(Set.copyOf(told.keySet()));
        told.clear();
    }

    private void leave() {
        if (!lease.isNone()) {
            LeaseId ended = lease;
            lease = LeaseId.NONE;
            told.clear();
            Outcome.await(store.revoke(new RevokeLeases(List.of(ended))));
        }
    }
}
