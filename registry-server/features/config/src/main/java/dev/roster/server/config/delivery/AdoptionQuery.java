package dev.roster.server.config.delivery;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.ItemDetails;
import dev.roster.server.config.delivery.ItemAdoption.Status;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Filter, order and page of an item listing.
 *
 * @param contains case-insensitive substring of the name, the owner, a label or the current version's comment; empty
 *     for any
 * @param labels labels that the item must have; empty for any
 * @param status the required status, null for any
 * @param order how they are ordered
 * @param offset how many of them to leave out first, 0 or more
 * @param limit most items wanted, 1 to {@value #MAX_LIMIT}
 */
public record AdoptionQuery(String contains, Map<String, String> labels, @Nullable Status status, Order order,
        int offset, int limit) {

    /** Maximum length of the search text. */
    public static final int MAX_CHARACTERS = 200;

    /** Maximum page size. */
    public static final int MAX_LIMIT = 1000;

    /** The sort order; ties are sorted by name. */
    public enum Order {
        /** Items that need attention first. */
        NEED,
        /** By name. */
        NAME,
        /** Most recently published first. */
        PUBLISHED,
        /** Most subscribers first. */
        CLIENTS
    }

    /** Rejects values out of range with {@link InvalidArgumentException}. */
    public AdoptionQuery {
        if (contains.length() > MAX_CHARACTERS) {
            throw new InvalidArgumentException("contains", contains, "at most " + MAX_CHARACTERS + " characters");
        }
        if (labels.size() > ItemDetails.MAX_LABELS) {
            throw new InvalidArgumentException("label", labels.size() + " labels",
                    "at most " + ItemDetails.MAX_LABELS + " labels");
        }
        if (offset < 0) {
            throw new InvalidArgumentException("offset", offset, "0 or more");
        }
        if (limit < 1 || limit > MAX_LIMIT) {
            throw new InvalidArgumentException("limit", limit, "1 to " + MAX_LIMIT);
        }
        contains = contains.strip().toLowerCase(Locale.ROOT);
        labels = Map.copyOf(labels);
    }

    Comparator<ItemAdoption> comparator() {
        Comparator<ItemAdoption> byName = Comparator.comparing(one -> one.item().name().value());
        return switch (order) {
            case NEED -> Comparator.comparingInt(AdoptionQuery::need).thenComparing(byName);
            case NAME -> byName;
            case PUBLISHED -> Comparator.comparing((ItemAdoption one) -> one.current().publishedAt()).reversed()
                    .thenComparing(byName);
            case CLIENTS -> Comparator.comparingInt(ItemAdoption::clients).reversed().thenComparing(byName);
        };
    }

    private static int need(ItemAdoption one) {
        return switch (one.status()) {
            case FAILED -> -one.failed();
            case CHANGING -> 1;
            case APPLIED, UNUSED -> 2;
        };
    }

    /** Returns whether an item matches the query, ignoring the status filter. */
    boolean matches(ItemAdoption one) {
        return one.details().labels().entrySet().containsAll(labels.entrySet())
                && (contains.isEmpty()
                        || texts(one).anyMatch(text -> text.toLowerCase(Locale.ROOT).contains(contains)));
    }

    private static Stream<String> texts(ItemAdoption one) {
        return Stream.concat(
                Stream.of(one.item().name().value(), text(one.details().owner()), text(one.current().comment())),
                one.details().labels().entrySet().stream().map(label -> label.getKey() + "=" + label.getValue()));
    }

    private static String text(@Nullable String said) {
        return said == null ? "" : said;
    }
}
