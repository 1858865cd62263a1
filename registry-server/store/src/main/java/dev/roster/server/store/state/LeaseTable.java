package dev.roster.server.store.state;

import dev.roster.server.store.Key;
import dev.roster.server.store.Lease;
import dev.roster.server.store.LeaseId;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** The leases with the keys attached to each. One thread changes it; any may look a lease up. */
final class LeaseTable {
    private final ConcurrentMap<LeaseId, Holding> holdings = new ConcurrentHashMap<>();

    private final AtomicInteger weight = new AtomicInteger();

    void add(Lease lease) {
        Holding replaced = holdings.put(lease.id(), new Holding(lease));
        weight.addAndGet(1 - (replaced == null ? 0 : replaced.weight()));
    }

    void remove(LeaseId id) {
        Holding removed = holdings.remove(id);
        if (removed != null) {
            weight.addAndGet(-removed.weight());
        }
    }

    /** See {@link StateMachine#leaseWeight}. */
    int weight() {
        return weight.get();
    }

    /** See {@link StateMachine#leaseIds}. */
    Iterator<LeaseId> ids() {
        return holdings.keySet().iterator();
    }

    @Nullable
    Holding find(LeaseId id) {
        return holdings.get(id);
    }

    int count() {
        return holdings.size();
    }

    /** Returns all leases, in no order. */
    List<Lease> all() {
        List<Lease> all = new ArrayList<>(holdings.size());
        holdings.values().forEach(holding -> all.add(holding.lease));
        return all;
    }

    /** A lease and its keys. One thread changes the keys; any may look at them. */
    final class Holding {
        final Lease lease;

        /** Most leases hold one key or none: a set for one takes an eighth of the memory of a growing one. */
        private volatile Set<Key> keys = Set.of();

        /** See {@link Lease#PUNCTUAL_PREFIX}. Not part of the state, and no command depends on it. */
        volatile boolean punctual;

        private volatile int instances;

        private Holding(Lease lease) {
            this.lease = lease;
        }

        int size() {
            return keys.size();
        }

        /** See {@link Lease#INSTANCE_PREFIX}. */
        int instances() {
            return instances;
        }

        private int weight() {
            return punctual ? 0 : Math.max(1, instances);
        }

        private void count(Key key, int change) {
            int before = weight();
            if (key.startsWith(Lease.INSTANCE_PREFIX)) {
                instances = instances() + change;
            } else if (key.startsWith(Lease.PUNCTUAL_PREFIX)) {
                punctual = true;
            }
            weight.addAndGet(weight() - before);
        }

        void attach(Key key) {
            Set<Key> now = keys;
            if (now.contains(key)) {
                return;
            }
            count(key, 1);
            if (now instanceof ConcurrentHashMap.KeySetView) {
                now.add(key);
            } else if (now.isEmpty()) {
                keys = Set.of(key);
            } else {
                Set<Key> many = ConcurrentHashMap.newKeySet();
                many.addAll(now);
                many.add(key);
                keys = many;
            }
        }

        void detach(Key key) {
            if (!keys.contains(key)) {
                return;
            }
            count(key, -1);
            if (keys instanceof ConcurrentHashMap.KeySetView) {
                keys.remove(key);
            } else {
                keys = Set.of();
            }
        }

        /** Returns the keys in their order, which does not depend on how the set is built. */
        List<Key> keys() {
            return keys.stream().sorted().toList();
        }
    }
}
