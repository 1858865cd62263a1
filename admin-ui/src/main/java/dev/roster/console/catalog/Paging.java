package dev.roster.console.catalog;

import java.util.List;

/**
 * Which rows of a list a page shows.
 *
 * @param offset how many come before them
 * @param total how many the list has
 */
record Paging(int offset, int total) {
    static final int ROWS = 100;

    /** The page at an offset, or the last one if the list has become shorter. */
    static Paging at(int offset, int total) {
        return new Paging(Math.clamp(offset, 0, Math.max(0, total - 1)) / ROWS * ROWS, total);
    }

    <T> List<T> of(List<T> all) {
        return all.subList(offset, end());
    }

    public int end() {
        return Math.min(total, offset + ROWS);
    }

    public int previous() {
        return offset - ROWS;
    }
}
