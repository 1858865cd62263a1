package dev.roster.server.registry;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.registry.RegistryException.InstanceNotFoundException;
import dev.roster.server.registry.RegistryException.RegistrationContendedException;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.OptimisticChange;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.LeaseNotFoundException;
import dev.roster.server.store.Txn;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps what instances report about themselves. Thread-safe; blocks on the store.
 *
 * <p>A report is attached to the lease of its instance, so it needs cleanup only if that lease is shared. An
 * instance that gets another lease, as when it turns unhealthy, has to report again.
 */
public final class SelfReports {
    private static final String START_TIME = "start-time";

    private final Store store;
    private final InstantSource clock;

    public SelfReports(Store store, InstantSource clock) {
        this.store = store;
        this.clock = clock;
    }

    /** A report as one caller may see it. */
    public record Shown(Instant changedAt, SelfReport report) {}

    /**
     * Replaces the report of an instance. Writes nothing if it equals the stored one.
     *
     * @throws InstanceNotFoundException if the instance is neither registered nor listed as unhealthy
     */
    public void put(Caller caller, InstanceKey instance, SelfReport report) {
        caller.require(Role.APPLICATION, instance.service().place());
        if (OptimisticChange.byThePresent(store, view -> tryToPut(view, instance, report)).isEmpty()) {
            throw new RegistrationContendedException(instance);
        }
    }

    /**
     * Returns the report of an instance, if it has sent one.
     *
     * @throws InstanceNotFoundException if the instance is neither registered nor listed as unhealthy
     */
    public Optional<Shown> find(Caller caller, InstanceKey instance) {
        caller.require(Role.READER, instance.service().place());
        ReadView view = store.view();
        return current(view, instance, owner(view, instance))
                .map(record -> new Shown(record.changedAt(), record.report().shownTo(caller, instance.service())));
    }

    private Optional<SelfReport> tryToPut(ReadView view, InstanceKey instance, SelfReport report) {
        KeyValue owner = owner(view, instance);
        Registration registration = InstanceRecord.read(owner).registration();
        // Other protocols may keep a lease after its instance has left.
        if (owner.lease().isNone() || registration.origin() != null) {
            throw new InvalidArgumentException("id", instance.id().value(),
                    "an instance that is registered through this API with a TTL");
        }
        if (current(view, instance, owner).filter(stored -> stored.report().equals(report)).isPresent()) {
            return Optional.of(report);
        }
        SelfReportRecord record = new SelfReportRecord(clock.instant(), startTime(owner), report);
        Txn write = new Txn(List.of(Compare.unchanged(owner.key(), owner)),
                List.of(new PutKey(RegistryKeys.details(instance), record.write(), owner.lease()).withoutPrevious()),
                List.of());
        try {
            return Outcome.await(store.commit(write)).succeeded() ? Optional.of(report) : Optional.empty();
        } catch (LeaseNotFoundException e) {
            return Optional.empty();
        }
    }

    private static KeyValue owner(ReadView view, InstanceKey instance) {
        return view.find(RegistryKeys.of(instance)).or(() -> view.find(RegistryKeys.unhealthy(instance)))
                .orElseThrow(() -> new InstanceNotFoundException(instance));
    }

    /** Ignores the report of a predecessor, whose lease may have been reused or not yet revoked. */
    private static Optional<SelfReportRecord> current(ReadView view, InstanceKey instance, KeyValue owner) {
        Key key = RegistryKeys.details(instance);
        return view.find(key).filter(stored -> stored.lease().equals(owner.lease()))
                .map(stored -> SelfReportRecord.read(stored.value()))
                .filter(record -> Objects.equals(record.startTime(), startTime(owner)));
    }

    private static @Nullable String startTime(KeyValue owner) {
        return InstanceRecord.read(owner).registration().traits().metadata().get(START_TIME);
    }

    /** Returns a health indicator that an instance reports as down, and does not ignore. Checks no access. */
    public static Optional<String> failingIndicator(ReadView view, InstanceKey instance) {
        return current(view, instance, owner(view, instance)).map(record -> record.report().health())
                .flatMap(health -> health.components().stream()
                        .filter(one -> one.status().equals("DOWN") && !one.ignored())
                        .map(SelfReport.Component::path).max(Comparator.comparingInt(String::length)));
    }
}
