package dev.roster.server.api.wire;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.effective.ConfigSearch.SearchPage;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.security.Slice.Position;
import dev.roster.server.web.Cursor;
import org.jspecify.annotations.Nullable;
/** Encodes the position of a document search as a cursor. */
public final class SearchCursor {
    private SearchCursor() {}

    /** Reads a cursor; null stands for the first page. */
    public static SearchPage.@Nullable Position position(@Nullable Cursor cursor) {
        if (cursor == null) {
            return null;
        }
        String[] parts = cursor.after().split("/", -1);
        try {
            if (parts.length == 3 && Integer.parseInt(parts[2]) >= 0) {
                int skip = Integer.parseUnsignedInt(parts[2]);
                return new SearchPage.Position(cursor.revision(),
                        new ItemKey(new NamespaceName(parts[0]), new ItemName(parts[1])), skip);
            }
        } catch (NumberFormatException | InvalidArgumentException e) {
            throw refused(cursor);
        }
        throw refused(cursor);
    }

    /** Writes a cursor; null stands for the end. */
    public static @Nullable String next(SearchPage.@Nullable Position next) {
        return next == null ? null : new Cursor(next.revision(), next.item() + "/" + next.skip()).encode();
    }

    private static ProblemException refused(Cursor cursor) {
        return ProblemException.invalidArgument("cursor", cursor.encode(), "the nextCursor of the previous page");
    }
}
