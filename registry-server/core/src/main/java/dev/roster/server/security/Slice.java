package dev.roster.server.security;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of a list at one store revision.
 *
 * @param revision the revision of this view
 * @param items in the order of the list
 * @param last the position of the last item, after which the next page starts; null on the last page
 * @param <T> what is listed
 */
public record Slice<T>(long revision, List<T> items, @Nullable String last) {
    public Slice {
        items = List.copyOf(items);
    }

    /**
     * The start of a page.
     *
     * @param revision the revision of the previous page
     * @param after {@link Slice#last} of the previous page
     */
    public record Position(long revision, String after) {}
}
