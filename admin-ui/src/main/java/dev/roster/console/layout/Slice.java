package dev.roster.console.layout;

import java.util.List;

/**
 * The part of a list that one page shows.
 *
 * @param from how many come before it
 * @param total how many the whole list has
 * @param <T> what is listed
 */
public record Slice<T>(List<T> items, int from, int total) {
    /** Of a page of a table. */
    public static final int ROWS = 100;

    /** Cuts {@code size} at most out of a list. */
    public static <T> Slice<T> of(List<T> all, int from, int size) {
        int first = start(from, size, all.size());
        return new Slice<>(all.stream().skip(first).limit(size).toList(), first, all.size());
    }

    /** Cuts a page of {@link #ROWS} out of a list by its number, from 1. */
    public static <T> Slice<T> ofPage(List<T> all, int page) {
        return of(all, Math.clamp((page - 1L) * ROWS, 0, all.size()), ROWS);
    }

    /** Where a page begins that is wanted at {@code from}: there, or at the last page if the list has become shorter. */
    public static int start(int from, int size, int total) {
        return from < total ? Math.max(0, from) : Math.max(0, total - 1) / size * size;
    }

    /** Its number among pages of {@link #ROWS}, from 1. */
    public int page() {
        return from / ROWS + 1;
    }

    /** How many pages of {@link #ROWS} the list has. */
    public int pages() {
        return Math.ceilDiv(total, ROWS);
    }

    /** Where the page of {@link #ROWS} before it begins. */
    public int previous() {
        return Math.max(0, from - ROWS);
    }

    /** Where the next page begins. */
    public int end() {
        return from + items.size();
    }

    /** Whether there is no other page. */
    public boolean whole() {
        return items.size() == total;
    }
}
