package dev.roster.console.coordination;

import java.util.List;

/**
 * The rows of one page of a table.
 *
 * @param page from 1
 * @param total rows of all pages
 */
record Slice<T>(List<T> rows, int page, int pages, int total) {

    static final int ROWS = 100;

    /** Takes the nearest page if the wanted one is not there. */
    static <T> Slice<T> of(List<T> all, int wanted, int size) {
        int pages = Math.max(1, Math.ceilDiv(all.size(), size));
        int page = Math.clamp(wanted, 1, pages);
        return new Slice<>(all.subList((page - 1) * size, Math.min(all.size(), page * size)), page, pages, all.size());
    }
}
