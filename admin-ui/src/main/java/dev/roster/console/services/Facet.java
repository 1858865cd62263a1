package dev.roster.console.services;

import dev.roster.api.registry.ValueCounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Links that narrow a list by one parameter.
 *
 * @param key of its heading
 * @param more how many values have no link
 */
record Facet(String key, List<Option> options, int more) {
    private static final int MAX_VALUES = 4;

    /**
     * A link. That of the current value takes the filter away.
     *
     * @param key of its text, null if the value is the text
     * @param count how many rows have the value
     */
    record Option(@Nullable String key, String value, long count, String link, boolean current) {
        static Option of(Query query, String parameter, @Nullable String key, String value, long count) {
            boolean current = value.equals(Objects.requireNonNullElse(query.get(parameter), ""));
            return new Option(key, value, count, query.with(parameter, current ? null : value).link(), current);
        }
    }

    /** The most frequent values and the current one; nothing if there is no choice. */
    static Optional<Facet> of(String key, Query query, String parameter, ValueCounts counts, int shown) {
        String current = query.get(parameter);
        List<Option> options = new ArrayList<>();
        counts.most().stream().limit(MAX_VALUES)
                .forEach(each -> options.add(Option.of(query, parameter, null, each.value(), each.count())));
        if (current != null && options.stream().noneMatch(Option::current)) {
            options.add(Option.of(query, parameter, null, current, shown));
        }
        return current == null && options.stream().allMatch(option -> option.count == shown)
                ? Optional.empty()
                : Optional.of(new Facet(key, options, Math.max(0, counts.values() - options.size())));
    }
}
