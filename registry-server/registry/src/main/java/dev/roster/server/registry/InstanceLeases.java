package dev.roster.server.registry;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.Command.RevokeLeases;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.StoreOverloadedException;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the lease for a registration and revokes leftover ones. {@link ServiceCatalog} explains why that is safe.
 * Thread-safe.
 */
final class InstanceLeases {

    /** If a registration takes a tenth of its TTL, the reused lease is renewed again. */
    private static final int SLOW_PART = 10;

    private static final Logger log = LoggerFactory.getLogger(InstanceLeases.class);

    private final Store store;
    private final InstantSource clock;
    private final RandomGenerator random;

    /**
     * The lease for one registration attempt.
     *
     * @param granted fails with the cause if a new lease is rejected
     * @param renewAgainAt null unless the instance had this lease before
     */
    record Choice(LeaseId id, CompletableFuture<?> granted, @Nullable Instant renewAgainAt) {}

    private enum Renewal {
        RENEWED, ENDED, UNANSWERED
    }

    InstanceLeases(Store store, InstantSource clock, RandomGenerator random) {
        this.store = store;
        this.clock = clock;
        this.random = random;
    }

    /**
     * Renews the lease of an instance if it has this time to live. Otherwise proposes a new one, which waits for the transaction that the
     * caller must commit next.
     *
     * @param ttl null for a persistent instance, which has no lease
     */
    Choice choose(@Nullable KeyValue instance, @Nullable Duration ttl) {
        if (ttl == null) {
            return new Choice(LeaseId.NONE, completedFuture(LeaseId.NONE), null);
        }
        Instant began = clock.instant();
        LeaseId own = instance == null ? LeaseId.NONE : instance.lease();
        // A renewal does not wait for a leader, but a grant does.
        if (!own.isNone() && store.findLease(own).filter(lease -> lease.ttl().equals(ttl)).isPresent()
                && renew(own) == Renewal.RENEWED) {
            return new Choice(own, completedFuture(own), began.plus(ttl.dividedBy(SLOW_PART)));
        }
        LeaseId drawn = draw();
        return new Choice(drawn, store.grantWithNext(new GrantLease(drawn, ttl)), null);
    }

    /**
     * Returns whether a reused lease expired during a slow write. No lease expires without a leader, and a new leader
     * renews all.
     */
    boolean hasEnded(Choice lease) {
        Instant renewAgainAt = lease.renewAgainAt();
        return renewAgainAt != null && !clock.instant().isBefore(renewAgainAt) && renew(lease.id()) == Renewal.ENDED;
    }

    /** Revokes a lease whose key was not written, unless the instance had it before. */
    void giveBack(Choice lease) {
        if (lease.renewAgainAt() == null) {
            abandon(lease.id());
        }
    }

    /** Revokes a lease without keys. It would expire anyway; this only frees it sooner. */
    void abandon(LeaseId lease) {
        if (lease.isNone()) {
            return;
        }
        CompletableFuture<?> _ = store.revokeWithNext(new RevokeLeases(List.of(lease))).whenComplete((_, failure) -> {
            if (failure != null) {
                log.debug("Lease {} is left to expire", lease, failure);
            }
        });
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
