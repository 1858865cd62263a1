package dev.roster.server.store.state;

import dev.roster.server.store.Key;
import dev.roster.server.store.Lease;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.state.KeyIndex.KeyChain;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** The leases with the keys attached to each. One thread changes it; any may look a lease up. */
final class LeaseTable {
    private static final @Nullable KeyChain[] NO_SLOTS = {};
    /** Sorting many keys costs as much per key as scanning about this many in the index. */
    private static final int SCANNED_PER_SORTED = 8;
    private static final VarHandle SLOT = MethodHandles.arrayElementVarHandle(KeyChain[].class);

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

        /**
         * The attached keys, each at its {@link KeyChain#leaseSlot}, with nulls between them. Detaching thus hashes nothing,
         * which matters when one command deletes many keys. A key moves only into a new array, so readers miss none.
         */
        private volatile @Nullable KeyChain[] slots = NO_SLOTS;
        private int used;
        private volatile int size;

        /** See {@link Lease#PUNCTUAL_PREFIX}. Not part of the state, and no command depends on it. */
        volatile boolean punctual;

        private volatile int instances;

        private Holding(Lease lease) {
            this.lease = lease;
        }

        int size() {
            return size;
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
            if (weight() != before) {
                weight.addAndGet(weight() - before);
            }
        }

        void attach(KeyChain chain) {
            if (chain.leaseSlot != KeyChain.NO_SLOT) {
                return;
            }
            if (used == slots.length) {
                repack();
            }
            chain.leaseSlot = used;
            SLOT.setRelease(slots, used++, chain);
            size = size() + 1;
            count(chain.newest().key, 1);
        }

        void detach(KeyChain chain) {
            if (chain.leaseSlot == KeyChain.NO_SLOT) {
                return;
            }
            slots[chain.leaseSlot] = null;
            chain.leaseSlot = KeyChain.NO_SLOT;
            size = size() - 1;
            if (instances > 0) {
                count(chain.newest().key, -1);
            }
            if (size < slots.length / 16) {
                repack();
            }
        }

        private void repack() {
            @Nullable
            KeyChain[] packed = new KeyChain[size * 2 + 1];
            used = 0;
            for (KeyChain chain : slots) {
                if (chain != null) {
                    chain.leaseSlot = used;
                    packed[used++] = chain;
                }
            }
            slots = packed;
        }

        /**
         * Returns the attached keys in their order. Members prune at their own pace and may take different branches,
         * with the same result. Only for the thread that writes.
         */
        List<KeyChain> chains(KeyIndex index) {
            List<KeyChain> chains = new ArrayList<>(size);
            if (size > index.size() / SCANNED_PER_SORTED) {
                for (KeyChain chain : index.all()) {
                    if (chain.leaseSlot != KeyChain.NO_SLOT && chain.leaseSlot < used
                            && slots[chain.leaseSlot] == chain) {
                        chains.add(chain);
                    }
                }
            } else {
                keys().forEach(key -> chains.add(Objects.requireNonNull(index.find(key))));
            }
            return chains;
        }

        /** Returns the keys in their order, which does not depend on their slots. */
        List<Key> keys() {
            List<Key> keys = new ArrayList<>(size);
            @Nullable
            KeyChain[] seen = slots;
            for (int i = 0; i < seen.length; i++) {
                KeyChain chain = (KeyChain) SLOT.getAcquire(seen, i);
                if (chain != null) {
                    keys.add(chain.newest().key);
                }
            }
            return keys.stream().sorted().distinct().toList();
        }
    }
}
