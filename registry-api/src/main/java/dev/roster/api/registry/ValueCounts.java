package dev.roster.api.registry;

import java.util.List;

/**
 * The distribution of an attribute's values.
 *
 * @param values how many values there are
 * @param most the ten most frequent ones, or all if there are no more
 */
public record ValueCounts(int values, List<ValueCount> most) {
    public ValueCounts {
        most = List.copyOf(most);
    }
}
