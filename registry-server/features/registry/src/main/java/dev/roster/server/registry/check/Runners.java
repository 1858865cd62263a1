package dev.roster.server.registry.check;

import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.Command.RevokeLeases;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Lease.LeaseStatus;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/** Cluster-wide membership of the members that run checks. Not thread-safe. */
final class Runners {

    /**
     * How long a silent member keeps its assignment. With one-second ticks, its instances are reassigned in about five
     * seconds; about eight if it was the leader, because a new leader gives every lease a full TTL.
     */
    static final Duration TTL = Duration.ofSeconds(4);

    private static final String ROOT = "registry-runners/";

    private final Store store;
    private final String self;
    private final RandomGenerator random;
    private LeaseId lease = LeaseId.NONE;

    Runners(Store store, String self, RandomGenerator random) {
        this.store = store;
        this.self = self;
        this.random = random;
    }

    /** Announces that this member runs checks. Call it several times per {@link #TTL}. */
    void announce() {
        Key key = Key.of(ROOT + self);
        boolean shown = store.view().find(key).filter(stored -> stored.lease().equals(lease)).isPresent();
        if (shown && Outcome.await(store.keepAlive(Set.of(lease))).isEmpty()) {
            return;
        }
        LeaseId next = new LeaseId(random.nextLong() | 1);
        var granted = store.grantWithNext(new GrantLease(next, TTL));
        var put = store.commit(Txn.of(new PutKey(key, Value.EMPTY, next).withoutPrevious()));
        Outcome.await(granted);
        Outcome.await(put);
        lease = next;
    }

    /** Withdraws this member. */
    void leave() {
        if (!lease.isNone()) {
            Outcome.await(store.revoke(new RevokeLeases(List.of(lease))));
            lease = LeaseId.NONE;
        }
    }

    /**
     * Returns the current assignment. A member whose TTL has run out is excluded even while self-preservation keeps its
     * lease, so its instances are reassigned when that matters most. It is included again once it renews.
     */
    Assignment assignment() {
        Set<String> members = new TreeSet<>();
        Map<String, CompletableFuture<Optional<LeaseStatus>>> others = new TreeMap<>();
        for (KeyValue stored : store.view().read(KeyRange.prefix(ROOT), Integer.MAX_VALUE).keys()) {
            String member = stored.key().utf8().substring(ROOT.length());
            if (member.equals(self)) {
                members.add(member);
            } else {
                others.put(member, store.leaseStatus(stored.lease()));
            }
        }
        others.forEach((member, lease) -> {
            if (Outcome.await(lease).filter(status -> status.remaining().isPositive()).isPresent()) {
                members.add(member);
            }
        });
        return new Assignment(members);
    }
}
