package dev.roster.server.inventory;

import dev.roster.server.argument.InvalidArgumentException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A filter and a page of clients or agents. Rejects bad values with {@link InvalidArgumentException}.
 *
 * @param contains text that an entry must contain; case and surrounding spaces are ignored
 */
public record ListingQuery(String contains, int offset, int limit) {
    private static final int MAX_CHARACTERS = 200;
    private static final int MAX_LIMIT = 1000;

    public ListingQuery {
        if (contains.length() > MAX_CHARACTERS) {
            throw new InvalidArgumentException("contains", contains, "at most " + MAX_CHARACTERS + " characters");
        }
        InvalidArgumentException.checkRange("offset", offset, 0, Integer.MAX_VALUE);
        InvalidArgumentException.checkRange("limit", limit, 0, MAX_LIMIT);
        contains = contains.strip().toLowerCase(Locale.ROOT);
    }

    /** Returns whether one of the fields contains the text. */
    public boolean matches(String... fields) {
        return Stream.of(fields).anyMatch(field -> field.toLowerCase(Locale.ROOT).contains(contains));
    }

    /** Returns the requested part of a list. */
    public <T> List<T> page(List<T> all) {
        return all.stream().skip(offset).limit(limit).toList();
    }
}
