package dev.roster.console.access;

import dev.roster.api.Page;
import dev.roster.console.gateway.Roster.ListQuery;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Lists that the server gives page by page, for what it cannot be asked for by name. */
final class AllPages {
    private static final ListQuery FIRST = new ListQuery(ListQuery.MAX_LIMIT, null);

    private AllPages() {}

    /** Asks for the next page only if what is wanted was not on those before. */
    static <T> Stream<T> of(Function<ListQuery, Page<T>> list) {
        return Stream.<Optional<Page<T>>>iterate(Optional.of(list.apply(FIRST)), Optional::isPresent,
                page -> page.map(Page::nextCursor).map(cursor -> list.apply(FIRST.after(cursor))))
                .flatMap(page -> page.orElseThrow().items().stream());
    }
}
