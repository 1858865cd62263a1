package dev.roster.console.catalog;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The kinds of rows that a list can be limited to, by the value of its parameter {@code show}.
 *
 * @param <T> what is listed
 */
record Facets<T>(List<Facet<T>> facets) {

    /** One kind of rows. */
    record Facet<T>(String key, Predicate<T> takes) {}

    /** How many rows each would show, in their order. */
    Map<String, Long> count(List<T> rows) {
        Map<String, Long> counts = new LinkedHashMap<>();
        facets.forEach(facet -> counts.put(facet.key(), rows.stream().filter(facet.takes()).count()));
        return counts;
    }

    /** The rows of one kind; all of them if there is no such kind. */
    List<T> select(String key, List<T> rows) {
        return facets.stream().filter(facet -> facet.key().equals(key)).findFirst()
                .map(facet -> rows.stream().filter(facet.takes()).toList()).orElse(rows);
    }
}
