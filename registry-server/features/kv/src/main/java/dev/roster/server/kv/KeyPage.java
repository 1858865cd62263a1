package dev.roster.server.kv;

import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Revision;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a {@link KeyListing}.
 *
 * @param entries fewer than the limit where values are large
 * @param more whether another page follows
 * @param revision the revision of this view
 */
public record KeyPage(List<Entry> entries, boolean more, Revision revision) {

    /** Bytes of keys and values at which a page ends. */
    static final int FULL_BYTES = 4 * 1024 * 1024;

    public KeyPage {
        entries = List.copyOf(entries);
    }

    /**
     * A key or a directory.
     *
     * @param name the whole key; of a directory the prefix of its keys, which ends with {@code /}
     * @param key null for a directory
     * @param count how many keys it stands for, at any depth
     * @param modified the last revision at which one of them was written
     */
    public record Entry(Key name, @Nullable KeyValue key, long count, Revision modified) {}
}
