package dev.roster.server.store.state;

import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Remembers where keys were deleted after those deletions have left the history, so that a watch of other keys can
 * still resume. It keeps the latest deletion of each key and each directory, which is a prefix that ends with a slash
 * or an exclamation mark. Memory is bounded by forgetting the oldest entries, so an answer can be too late but never
 * too early. Local to a replica, and not part of the state. Thread-safe.
 */
final class PrunedDeletions {

    private static final int MAX_DEPTH = 8;
    private static final long FNV_BASIS = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    /** Together at most 6 MB. */
    private final Latest directories;
    private final Latest keys;

    /** @param start the revision up to which deletions are unknown */
    PrunedDeletions(long start) {
        this(start, 65_536);
    }

    PrunedDeletions(long start, int capacity) {
        directories = new Latest(start, capacity);
        keys = new Latest(start, capacity / 4);
    }

    /** Call this in revision order. */
    synchronized void add(Key key, long revision) {
        long hash = FNV_BASIS;
        int depth = 0;
        directories.put(hash, revision);
        for (byte next : key.toBytes()) {
            hash = (hash ^ next) * FNV_PRIME;
            if (isSeparator(next) && depth++ < MAX_DEPTH) {
                directories.put(hash, revision);
            }
        }
        keys.put(hash, revision);
    }

    /** Returns a revision after which no pruned deletion lies in a range. */
    synchronized long latestIn(KeyRange range) {
        byte[] from = range.from().toBytes();
        long hash = FNV_BASIS;
        int depth = 0;
        long latest = directories.get(hash);
        for (int i = 0; i < from.length; i++) {
            hash = (hash ^ from[i]) * FNV_PRIME;
            if (isSeparator(from[i]) && depth++ < MAX_DEPTH) {
                KeyRange directory = KeyRange.prefix(range.from().slice(0, i + 1));
                if (directory.extendedTo(range.to()).equals(directory)) {
                    latest = directories.get(hash);
                }
            }
        }
        return range.isSingleKey() ? Math.min(latest, keys.get(hash)) : latest;
    }

    private static boolean isSeparator(byte character) {
        return character == '/' || character == '!';
    }

    /** Revisions by the hash of a name, the oldest first. A collision only makes an answer later. */
    private static final class Latest {

        private final SequencedMap<Long, Long> revisions = new LinkedHashMap<>();
        private final int capacity;
        private long forgotten;

        Latest(long start, int capacity) {
            this.forgotten = start;
            this.capacity = capacity;
        }

        void put(long hash, long revision) {
            revisions.putLast(hash, revision);
            if (revisions.size() > capacity) {
                forgotten = revisions.pollFirstEntry().getValue();
            }
        }

        long get(long hash) {
            return revisions.getOrDefault(hash, forgotten);
        }
    }
}
