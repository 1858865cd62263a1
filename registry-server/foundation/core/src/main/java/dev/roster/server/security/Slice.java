package dev.roster.server.security;

import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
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

    /** Returns the view of a list's first page. */
    public static ReadView view(Store store, @Nullable Position from) {
        return from == null ? store.view() : store.viewAt(new Revision(from.revision()));
    }

    /** Returns a page of items in the order of their unique positions. */
    public static <T> Slice<T> of(ReadView view, Stream<T> all, Function<T, String> position, int limit,
            @Nullable Position from) {
        List<T> found = all.filter(item -> from == null || position.apply(item).compareTo(from.after()) > 0)
                .sorted(Comparator.comparing(position)).limit(limit + 1L).toList();
        return new Slice<>(view.revision().value(), found.stream().limit(limit).toList(),
                found.size() > limit ? position.apply(found.get(limit - 1)) : null);
    }

    /**
     * The start of a page.
     *
     * @param revision the revision of the previous page
     * @param after {@link Slice#last} of the previous page
     */
    public record Position(long revision, String after) {}
}
