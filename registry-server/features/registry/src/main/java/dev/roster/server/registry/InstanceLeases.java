package dev.roster.server.registry;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.security.AuditContext;
import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Lease;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Operation.UpdateKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.LeaseExistsException;
import dev.roster.server.store.StoreException.LeaseNotFoundException;
import dev.roster.server.store.StoreException.StoreOverloadedException;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.TxnLeases;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the lease for a registration, and commits both as one command, which also ends leftover leases. Thread-safe.
 */
final class InstanceLeases {

    /** If a registration takes a tenth of its TTL, the reused lease is renewed again. */
    private static final int SLOW_PART = 10;

    private final Store store;
    private final InstantSource clock;
    private final RandomGenerator random;

    /**
     * The lease for one registration attempt.
     *
     * @param grant null unless the lease is new
     * @param renewAgainAt null unless the instance had this lease to itself before
     * @param shared null unless the lease is shared
     * @param marker that of the shared lease, if it exists
     */
    record Choice(LeaseId id, @Nullable GrantLease grant, @Nullable Instant renewAgainAt, @Nullable SharedLease shared,
            @Nullable KeyValue marker) {}

    private enum Renewal {
        RENEWED, ENDED, UNANSWERED
    }

    InstanceLeases(Store store, InstantSource clock, RandomGenerator random) {
        this.store = store;
        this.clock = clock;
        this.random = random;
    }

    /**
     * Chooses the shared lease if possible, else renews that of the instance if it has this TTL, else a new one.
     *
     * @param ttl null for a persistent instance, which has no lease
     */
    Choice choose(@Nullable KeyValue instance, @Nullable Duration ttl, @Nullable SharedLease shared) {
        if (ttl == null) {
            return new Choice(LeaseId.NONE, null, null, null, null);
        }
        if (shared != null && (store.instanceCount(shared.id) < SharedLease.MAX_INSTANCES
                || (instance != null && instance.lease().equals(shared.id)))) {
            return join(shared, ttl);
        }
        Instant began = clock.instant();
        LeaseId own = instance == null ? LeaseId.NONE : instance.lease();
        // A renewal does not wait for a leader, but a grant does.
        if (!own.isNone() && !SharedLease.isShared(store.view(), own)
                && store.findLease(own).filter(lease -> lease.ttl().equals(ttl)).isPresent()
                && renew(own) == Renewal.RENEWED) {
            return new Choice(own, null, began.plus(ttl.dividedBy(SLOW_PART)), null, null);
        }
        LeaseId drawn = draw();
        return new Choice(drawn, new GrantLease(drawn, ttl), null, null, null);
    }

    private Choice join(SharedLease shared, Duration ttl) {
        ReadView view = otherTtl(shared, ttl).isEmpty() ? store.view() : Outcome.await(store.linearizableView());
        KeyValue marker = view.find(shared.markerKey).orElse(null);
        if (marker == null) {
            return new Choice(shared.id, new GrantLease(shared.id, ttl), null, shared, null);
        }
        if (!marker.value().equals(shared.marker)) {
            throw shared.collision();
        }
        otherTtl(shared, ttl).ifPresent(other -> {
            throw new InvalidArgumentException("ttl", ttl,
                    other + ", like the other instances of lease " + shared.name);
        });
        return new Choice(shared.id, null, null, shared, marker);
    }

    private Optional<Duration> otherTtl(SharedLease shared, Duration ttl) {
        return store.findLease(shared.id).map(Lease::ttl).filter(other -> !other.equals(ttl));
    }

    /**
     * Commits a transaction that writes a key with the chosen lease.
     *
     * @param replaced the records that it overwrites or deletes
     * @return empty if the lease has expired meanwhile
     */
    Optional<TxnResult> commit(Txn txn, Choice lease, List<KeyValue> replaced) {
        List<KeyValue> left = replaced.stream().filter(old -> !old.lease().equals(lease.id())).toList();
        TxnResult result;
        try {
            result = Outcome.await(store.commit(releasing(granting(txn, lease), left)));
        } catch (LeaseNotFoundException e) {
            return Optional.empty();
        } catch (LeaseExistsException e) {
            SharedLease shared = lease.shared();
            throw shared == null ? e : shared.collision();
        }
        return result.succeeded() && hasEnded(lease) ? Optional.empty() : Optional.of(result);
    }

    /**
     * Moves an instance and its report from a shared lease to a new one of the same TTL. As part of a heartbeat, this
     * is not audited.
     *
     * @return false if the instance has changed or ended meanwhile
     */
    boolean separate(KeyValue instance) {
        Lease shared = store.findLease(instance.lease()).orElse(null);
        if (shared == null) {
            return false;
        }
        LeaseId own = draw();
        Key report = RegistryKeys.details(RegistryKeys.read(instance.key()));
        Compare hasReport = new Compare(KeyRange.of(report), Compare.Field.LEASE, Compare.Relation.EQUAL,
                shared.id().value(), null);
        List<Operation> moves = List.of(UpdateKey.keepingValue(instance.key(), own).withoutPrevious(),
                Txn.when(List.of(hasReport), UpdateKey.keepingValue(report, own).withoutPrevious()));
        Txn txn = new Txn(List.of(Compare.unchanged(instance.key(), instance)), moves, List.of(),
                new TxnLeases(new GrantLease(own, shared.ttl()), LeaseId.NONE, List.of(shared.id())));
        return Outcome.await(AuditContext.outside(() -> store.commit(txn))).succeeded();
    }

    /** Commits a transaction that deletes a record, and ends its lease unless other instances have it. */
    static TxnResult commitRemoval(Store store, Txn txn, KeyValue removed) {
        return Outcome.await(store.commit(releasing(txn, List.of(removed))));
    }

    private static Txn granting(Txn txn, Choice lease) {
        SharedLease shared = lease.shared();
        if (shared == null) {
            return new Txn(txn.compares(), txn.then(), txn.otherwise(),
                    new TxnLeases(lease.grant(), LeaseId.NONE, List.of()));
        }
        List<Compare> compares = new ArrayList<>(txn.compares());
        compares.add(Compare.unchanged(shared.markerKey, lease.marker()));
        List<Operation> then = new ArrayList<>(txn.then());
        if (lease.marker() == null) {
            then.add(new PutKey(shared.markerKey, shared.marker, shared.id).withoutPrevious());
        }
        return new Txn(compares, then, txn.otherwise(), new TxnLeases(lease.grant(), shared.id, List.of()));
    }

    /**
     * Extends a transaction in which records leave their leases. It then ends the leases
     * that have no instance left, and deletes the reports that a shared lease would keep.
     */
    static Txn releasing(Txn txn, List<KeyValue> left) {
        if (left.isEmpty()) {
            return txn;
        }
        List<Operation> then = new ArrayList<>(txn.then());
        left.stream().filter(old -> SharedLease.mayBeShared(old.lease()))
                .forEach(old -> then
                        .add(new DeleteKeys(RegistryKeys.details(RegistryKeys.read(old.key()))).withoutPrevious()));
        List<LeaseId> released = left.stream().map(KeyValue::lease).filter(id -> !id.isNone()).distinct().toList();
        return new Txn(txn.compares(), then, txn.otherwise(),
                new TxnLeases(txn.leases().grant(), txn.leases().renewed(), released));
    }

    /**
     * Returns whether a reused lease expired during a slow write. No lease expires without a leader, and a new leader
     * renews all.
     */
    private boolean hasEnded(Choice lease) {
        Instant renewAgainAt = lease.renewAgainAt();
        return renewAgainAt != null && !clock.instant().isBefore(renewAgainAt) && renew(lease.id()) == Renewal.ENDED;
    }

    private Renewal renew(LeaseId lease) {
        try {
            return Outcome.await(store.keepAlive(List.of(lease))).isEmpty() ? Renewal.RENEWED : Renewal.ENDED;
        } catch (StoreUnavailableException | StoreOverloadedException e) {
            return Renewal.UNANSWERED;
        }
    }

    private LeaseId draw() {
        long id = random.nextLong();
        return id == LeaseId.NONE.value() ? draw() : new LeaseId(id);
    }
}
