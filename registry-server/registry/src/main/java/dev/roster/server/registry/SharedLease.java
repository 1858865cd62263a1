package dev.roster.server.registry;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.Key;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Store;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * One lease for all instances of an owner, such as a connection. It is granted with the first registration, and again
 * if it has ended. An instance does not expire by itself while the owner renews the lease, so the owner has to remove
 * the {@link #instances} that failed writes leave behind. Thread-safe.
 *
 * <p>The high bits of its id mark it as shared, so that no member reuses it for another owner or revokes it with one of
 * its instances. Release ad65d1c does both: do not register with it while such a member is in the cluster.
 */
public final class SharedLease {
    private static final long MARK = 0x5EA5;
    private static final int RANDOM_BITS = 48;

    final LeaseId id;
    final Duration ttl;
    private final Store store;
    private final InstanceLeases leases;
    private CompletableFuture<?> grant = completedFuture(null);

    SharedLease(Store store, InstanceLeases leases, long random, Duration ttl) {
        this.store = store;
        this.leases = leases;
        this.id = new LeaseId((MARK << RANDOM_BITS) | (random & ((1L << RANDOM_BITS) - 1)));
        this.ttl = ttl;
    }

    static boolean isShared(LeaseId lease) {
        return lease.value() >>> RANDOM_BITS == MARK;
    }

    /** Proposes the grant if it is needed; the caller must commit a transaction next. */
    synchronized InstanceLeases.Choice choose() {
        if (grant.isDone()) {
            grant = exists() ? completedFuture(id) : store.grantWithNext(new GrantLease(id, ttl));
        }
        return new InstanceLeases.Choice(id, grant, null);
    }

    boolean exists() {
        return store.findLease(id).isPresent();
    }

    /** Returns the instances that have this lease, by the local replica. */
    public List<InstanceKey> instances() {
        return store.keysOf(id).stream().filter(RegistryKeys.all()::contains).map(RegistryKeys::read).toList();
    }

    /** Removes an instance if it has this lease. Like expiry, this needs no role. */
    public void remove(InstanceKey instance) {
        Key key = RegistryKeys.of(instance);
        store.view().find(key).filter(stored -> stored.lease().equals(id)).ifPresent(
                stored -> Outcome.await(store.commit(GuardedWrite.ifUnchanged(key, stored, new DeleteKeys(key)))));
    }

    /** Revokes the lease if it has no instances. Otherwise they stay until it expires. */
    public void release() {
        leases.revokeIfEmpty(id);
    }
}
