package dev.roster.server.store.raft.health;

import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import java.util.function.Predicate;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A hash of one slice of the keys. Members of all versions must compute the same one, so a change to it needs a new subject
 * in {@link StateComparison}.
 *
 * @param next the first key after the slice; null if the slice reaches the end
 */
record StateDigest(long revision, long hash, @Nullable Key next) {

    /** Hashes the keys from one on, until they take more than this many bytes of memory. */
    static StateDigest of(ReadView view, Key from, long bytes) {
        Hasher hasher = new Hasher(bytes);
        view.scan(new KeyRange(from, null), hasher);
        return new StateDigest(view.revision().value(), hasher.hash, hasher.next);
    }

    private static final class Hasher implements Predicate<KeyValue> {

        /** Odd, so that multiplying by it loses no bit. */
        private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

        /** Part of the message, so not {@link KeyValue#OWN_BYTES}, which may be measured again. */
        private static final int BYTES_PER_KEY = 300;

        private final CRC32C crc = new CRC32C();
        private long left;
        private long hash;
        private @Nullable Key next;

        Hasher(long bytes) {
            this.left = bytes;
        }

        @Override
        public boolean test(KeyValue key) {
            if (left <= 0) {
                next = key.key();
                return false;
            }
            left -= BYTES_PER_KEY + key.key().size() + key.value().size();
            crc.reset();
            crc.update(key.key().toBytes());
            add(crc.getValue());
            add(key.value().checksum());
            add(key.created().value());
            add(key.modified().value());
            add(key.version());
            add(key.lease().value());
            return true;
        }

        private void add(long number) {
            hash = Long.rotateLeft((hash ^ number) * MULTIPLIER, Integer.SIZE - 1);
        }
    }
}
