package dev.roster.server.security;

import dev.roster.server.store.KeyValue;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Caches the decoded form of records that every request reads. Callers still read the record from the store, and the
 * cache is used only if it is equal, so nothing needs invalidation. Thread-safe.
 *
 * @param <T> the decoded form, which must be immutable
 */
final class DecodedRecords<T> {
    /** Each key has one slot, and replaces another key that has the same. */
    static final int SLOTS = 4096;

    /** Larger records are decoded each time, which bounds the memory. */
    static final int MAX_BYTES = 512;

    private final AtomicReferenceArray<@Nullable Decoded<T>> slots = new AtomicReferenceArray<>(SLOTS);
    private final Function<KeyValue, T> decoder;

    private record Decoded<T>(KeyValue stored, T value) {}

    DecodedRecords(Function<KeyValue, T> decoder) {
        this.decoder = decoder;
    }

    T decode(KeyValue stored) {
        int slot = Math.floorMod(stored.key().hashCode(), SLOTS);
        Decoded<T> known = slots.get(slot);
        if (known != null && known.stored.equals(stored)) {
            return known.value;
        }
        T value = decoder.apply(stored);
        if (stored.value().size() <= MAX_BYTES) {
            slots.set(slot, new Decoded<>(stored, value));
        }
        return value;
    }

    void clear() {
        for (int slot = 0; slot < SLOTS; slot++) {
            slots.set(slot, null);
        }
    }
}
