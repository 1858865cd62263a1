package dev.roster.server.api.kv;

import dev.roster.server.kv.KeyLimits;
import dev.roster.server.kv.KeyListing;
import dev.roster.server.kv.KeyPage;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyQuery;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Revision;
import dev.roster.server.web.FromQuery;
import dev.roster.server.web.PageQuery;
import dev.roster.server.web.QueryFlag;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The raw parameters of a key listing. It has its own cursor format, since keys are binary and longer than names. */
@FromQuery
record ListingQuery(@Nullable String prefix, @Nullable String delimiter, @Nullable String sort, @Nullable String order,
        @Nullable String contains, @Nullable String leased, @Nullable String changedAfter, @Nullable String count,
        @Nullable String revision, @Nullable String limit, @Nullable String cursor) {

    /** A search can take time proportional to the length of the text times that of the value. */
    private static final int MAX_CONTAINS_CHARACTERS = 200;

    private record Position(@Nullable Revision at, @Nullable Key after) {}

    KeyListing listing() {
        if (delimiter != null && !delimiter.equals("/")) {
            throw ProblemException.invalidArgument("delimiter", delimiter, "/");
        }
        long most = limit == null ? PageQuery.DEFAULT_LIMIT : KeyParameters.number("limit", limit);
        if (most < 1 || most > PageQuery.MAX_LIMIT) {
            throw ProblemException.invalidArgument("limit", limit, "an integer from 1 to " + PageQuery.MAX_LIMIT);
        }
        Position from = cursor == null ? new Position(KeyParameters.revision(revision), null) : position(cursor);
        return new KeyListing(KeyParameters.prefix(prefix), delimiter != null,
                new KeyQuery.Order(field(), descending()),
                (int) most, from.after(), from.at());
    }

    Predicate<KeyValue> filter() {
        boolean onlyLeased = QueryFlag.read("leased", leased);
        long after = changedAfter == null ? 0 : KeyParameters.number("changedAfter", changedAfter);
        if (contains != null && contains.length() > MAX_CONTAINS_CHARACTERS) {
            throw ProblemException.invalidArgument("contains", contains,
                    "at most " + MAX_CONTAINS_CHARACTERS + " characters");
        }
        return key -> key.modified().value() > after && !(onlyLeased && key.lease().isNone())
                && (contains == null || key.key().utf8().contains(contains) || key.value().utf8().contains(contains));
    }

    /** Returns the cursor of the page after one, null if it is the last. */
    static @Nullable String next(KeyPage page) {
        if (!page.more()) {
            return null;
        }
        Key last = page.entries().getLast().name();
        return Base64.getUrlEncoder().withoutPadding().encodeToString(
                ByteBuffer.allocate(Long.BYTES + last.size()).putLong(page.revision().value()).put(last.asBuffer())
                        .array());
    }

    private static Position position(String cursor) {
        try {
            ByteBuffer bytes = ByteBuffer.wrap(Base64.getUrlDecoder().decode(cursor));
            int keyBytes = bytes.remaining() - Long.BYTES;
            if (keyBytes < 1 || keyBytes > KeyLimits.MAX_KEY_BYTES || bytes.getLong(0) < 0) {
                throw refused(cursor);
            }
            return new Position(new Revision(bytes.getLong()), Key.of(bytes));
        } catch (IllegalArgumentException e) {
            throw refused(cursor);
        }
    }

    private static ProblemException refused(String cursor) {
        return ProblemException.invalidArgument("cursor", cursor, "the nextCursor of the previous page");
    }

    private KeyQuery.Field field() {
        return switch (Objects.requireNonNullElse(sort, "key")) {
            case "key" -> KeyQuery.Field.KEY;
            case "created" -> KeyQuery.Field.CREATED;
            case "modified" -> KeyQuery.Field.MODIFIED;
            default -> throw ProblemException.invalidArgument("sort", sort, "key, created or modified");
        };
    }

    private boolean descending() {
        return switch (Objects.requireNonNullElse(order, "ascending")) {
            case "ascending" -> false;
            case "descending" -> true;
            default -> throw ProblemException.invalidArgument("order", order, "ascending or descending");
        };
    }
}
