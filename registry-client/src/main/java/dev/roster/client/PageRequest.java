package dev.roster.client;

import org.jspecify.annotations.Nullable;

/**
 * Selects a page of a list.
 *
 * @param prefix only names with this prefix; null for all. Lists that have no prefix ignore it.
 * @param limit maximum page size, 1 to 1,000
 * @param cursor {@code nextCursor} of the previous page, null for the first page
 */
public record PageRequest(@Nullable String prefix, int limit, @Nullable String cursor) {
    private static final int DEFAULT_LIMIT = 100;

    /** Returns the request for the first page of everything, of 100 entries. */
    public static PageRequest first() {
        return new PageRequest(null, DEFAULT_LIMIT, null);
    }

    /** Returns this request for names with a prefix. */
    public PageRequest withPrefix(@Nullable String newPrefix) {
        return new PageRequest(newPrefix, limit, cursor);
    }

    /** Returns this request with a different page size. */
    public PageRequest withLimit(int newLimit) {
        return new PageRequest(prefix, newLimit, cursor);
    }

    /** Returns this request for the page at a cursor. */
    public PageRequest withCursor(@Nullable String newCursor) {
        return new PageRequest(prefix, limit, newCursor);
    }
}
