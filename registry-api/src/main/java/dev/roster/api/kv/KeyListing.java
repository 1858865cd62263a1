package dev.roster.api.kv;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One page of keys. Its limit counts keys and directories together; a page of large values may end before it.
 *
 * @param revision the store revision that every page of this listing shows
 * @param items keys, in the order of the listing
 * @param directories in the order of the listing; none unless a delimiter was given
 * @param count how many keys with the prefix the caller may read, whatever the filters; null unless it was asked for
 * @param nextCursor opaque position of the next page, null on the last one
 */
public record KeyListing(long revision, List<KeyEntry> items, List<KeyDirectory> directories,
        @Nullable Long count, @Nullable String nextCursor) {
    public KeyListing {
        items = List.copyOf(items);
        directories = List.copyOf(directories);
    }
}
