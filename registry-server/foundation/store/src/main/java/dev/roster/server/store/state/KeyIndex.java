package dev.roster.server.store.state;

import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;
import org.jspecify.annotations.Nullable;

/**
 * All keys that have a version which is kept: in key order for ranges, and by hash for single keys, which among 100,000
 * keys makes a lookup several times as fast for a sixth more memory. Nothing ever depends on the order of the hashes.
 *
 * <p>One thread changes it while any number read: a reader at a revision may or may not see a key that is added
 * meanwhile, and sees no version of it either way.
 */
final class KeyIndex {
    private final ConcurrentNavigableMap<Key, KeyChain> ordered = new ConcurrentSkipListMap<>();
    private final ConcurrentMap<Key, KeyChain> hashed = new ConcurrentHashMap<>();

    @Nullable
    KeyChain find(Key key) {
        return hashed.get(key);
    }

    KeyChain add(Version version) {
        KeyChain chain = new KeyChain(version);
        ordered.put(version.key, chain);
        hashed.put(version.key, chain);
        return chain;
    }

    void remove(Key key) {
        hashed.remove(key);
        ordered.remove(key);
    }

    Collection<KeyChain> all() {
        return ordered.values();
    }

    /** Returns the keys of a range; none if it ends before it begins. */
    Collection<KeyChain> in(KeyRange range) {
        if (range.isSingleKey()) {
            KeyChain chain = find(range.from());
            return chain == null ? List.of() : List.of(chain);
        }
        Key to = range.to();
        if (to == null) {
            return ordered.tailMap(range.from(), true).values();
        }
        if (range.from().compareTo(to) >= 0) {
            return List.of();
        }
        return ordered.subMap(range.from(), true, to, false).values();
    }

    /** Returns the number of keys, including deleted ones that are not pruned yet. */
    int size() {
        return hashed.size();
    }

    /**
     * Returns a copy of {@link #in}. It finds the end by identity instead of reading each key, so only the thread that
     * writes may call it.
     */
    @SuppressWarnings("MixedMutabilityReturnType")
    List<KeyChain> list(KeyRange range) {
        Key to = range.to();
        if (to == null || range.isSingleKey() || range.from().compareTo(to) >= 0) {
            return List.copyOf(in(range));
        }
        Map.Entry<Key, KeyChain> beyond = ordered.ceilingEntry(to);
        KeyChain end = beyond == null ? null : beyond.getValue();
        List<KeyChain> chains = new ArrayList<>();
        for (KeyChain chain : ordered.tailMap(range.from(), true).values()) {
            if (chain == end) {
                break;
            }
            chains.add(chain);
        }
        return chains;
    }

    /** The versions of one key, newest first. One thread adds to it while any number read. */
    static final class KeyChain {
        static final int NO_SLOT = -1;
        private static final AtomicReferenceFieldUpdater<KeyChain, Version> NEWEST = AtomicReferenceFieldUpdater
                .newUpdater(KeyChain.class, Version.class, "newest");

        /** Its place among the keys of its lease. Only for the thread that writes. */
        int leaseSlot = NO_SLOT;
        private volatile Version newest;

        KeyChain(Version first) {
            this.newest = first;
        }

        Version newest() {
            return newest;
        }

        /** A release store suffices: no reader needs the version before the volatile write of its revision. */
        void add(Version version) {
            NEWEST.lazySet(this, version);
        }

        /** Returns the revision of the earliest unpruned version after a revision, or {@link Long#MAX_VALUE}. */
        long firstChangeAfter(long revision) {
            long first = Long.MAX_VALUE;
            for (Version version = newest; version != null && version.revision > revision; version = version.previous) {
                first = version.revision;
            }
            return first;
        }

        /** Returns the key as of a revision, null if it did not exist then. */
        @Nullable
        KeyValue at(long revision) {
            for (Version version = newest; version != null; version = version.previous) {
                if (version.revision <= revision) {
                    return version.current;
                }
            }
            return null;
        }
    }
}
