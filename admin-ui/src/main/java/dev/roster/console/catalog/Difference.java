package dev.roster.console.catalog;

import dev.roster.api.config.ConfigDifference;
import dev.roster.api.config.PropertyOrigin;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A property on both sides of a comparison. A side is null if the property is not set there. */
record Difference(String name, @Nullable Origin left, @Nullable Origin right) {

    static List<Difference> of(List<ConfigDifference> differences, Function<PropertyOrigin, Origin> left,
            Function<PropertyOrigin, Origin> right) {
        return differences.stream()
                .map(one -> new Difference(one.name(), one.from() == null ? null : left.apply(one.from()),
                        one.to() == null ? null : right.apply(one.to())))
                .toList();
    }
}
