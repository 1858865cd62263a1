package dev.roster.console.layout;

import dev.roster.api.Page;
import dev.roster.console.gateway.RefusedException;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A page of a list that the server cuts by cursors.
 *
 * @param next cursor of the next page, null on the last one
 * @param restarted whether this is the first page since the revision of the wanted one is gone
 * @param <T> what is listed
 */
public record CursorPage<T>(List<T> items, @Nullable String next, boolean first, boolean restarted) {

    /** Reads the page at a cursor, the first one for null. */
    public static <T> CursorPage<T> read(@Nullable String cursor, Function<@Nullable String, Page<T>> list) {
        try {
            Page<T> page = list.apply(cursor);
            return new CursorPage<>(page.items(), page.nextCursor(), cursor == null, false);
        } catch (RefusedException e) {
            if (cursor == null || !e.is("revision-compacted")) {
                throw e;
            }
            Page<T> page = list.apply(null);
            return new CursorPage<>(page.items(), page.nextCursor(), true, true);
        }
    }
}
