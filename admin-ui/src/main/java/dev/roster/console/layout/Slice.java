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
    /** Cuts {@code size} at most out of a list; from its beginning if {@code from} is not within it. */
    public static <T> Slice<T> of(List<T> all, int from, int size) {
        int first = from < 0 || from >= all.size() ? 0 : from;
        return new Slice<>(all.stream().skip(first).limit(size).toList(), first, all.size());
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
