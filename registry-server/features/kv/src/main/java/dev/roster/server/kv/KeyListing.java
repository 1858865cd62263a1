package dev.roster.server.kv;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyQuery;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Revision;
import org.jspecify.annotations.Nullable;

/**
 * A request for a page of keys.
 *
 * <p>A page of a listing, like one of a key's history, ends once it has 4 MiB.
 *
 * @param prefix the key prefix; null for all
 * @param directories whether keys with a {@code /} after the prefix are grouped into one entry, up to and including
 *     that {@code /}
 * @param order the sort order; unless by key, directories come first and ties are in key order
 * @param limit page size, 1 to {@value #MAX_LIMIT}
 * @param after the name of the last entry of the page before; null for the first page
 * @param at the revision of the previous page; null for the current one
 */
public record KeyListing(@Nullable Key prefix, boolean directories, KeyQuery.Order order, int limit,
        @Nullable Key after, @Nullable Revision at) {

    /** Maximum number of entries of a page. */
    public static final int MAX_LIMIT = 10_000;

    public KeyListing {
        InvalidArgumentException.checkRange("limit", limit, 1, MAX_LIMIT);
    }

    KeyRange range() {
        return prefix == null ? KeyRange.ALL : KeyRange.prefix(prefix);
    }

    /** Returns the directory that stands for a key, null if the key is listed itself. */
    @Nullable
    Key directoryOf(Key key) {
        int slash = directories ? key.indexOf('/', prefix == null ? 0 : prefix.size()) : -1;
        return slash < 0 ? null : key.slice(0, slash + 1);
    }
}
