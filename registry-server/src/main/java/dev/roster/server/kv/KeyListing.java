package dev.roster.server.kv;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyQuery;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Revision;
import org.jspecify.annotations.Nullable;

/**
 * Which page of keys is wanted.
 *
 * @param prefix with which the keys begin; null for all
 * @param directories whether keys with a {@code /} after the prefix are gathered in one entry, up to and with that {@code /}
 * @param order in any other than that of keys, directories come first; entries that are equal by it are in key order
 * @param limit most entries, 1 to {@value #MAX_LIMIT}
 * @param after the name of the last entry of the page before; null for the first page
 * @param at the revision to look at, which is that of the page before; null for the present one
 */
public record KeyListing(@Nullable Key prefix, boolean directories, KeyQuery.Order order, int limit,
        @Nullable Key after, @Nullable Revision at) {

    /** Most entries of a page. */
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
