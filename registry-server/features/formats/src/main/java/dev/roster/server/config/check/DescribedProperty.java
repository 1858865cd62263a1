package dev.roster.server.config.check;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A property that an editor can offer.
 *
 * @param name dotted, without list indexes
 * @param type a Java type, or the type in a JSON Schema
 * @param deprecation null unless it is deprecated
 * @param values the values to offer; for a map, those of its entries
 * @param map whether any key may follow the name
 * @param keys the keys to offer for a map
 */
public record DescribedProperty(String name, @Nullable String type, @Nullable String defaultValue,
        @Nullable String description, @Nullable Deprecation deprecation, List<String> values, boolean map,
        List<String> keys) {

    static final List<String> BOOLEANS = List.of("true", "false");

    public DescribedProperty {
        values = List.copyOf(values);
        keys = List.copyOf(keys);
    }

    /** A deprecation. A property that is {@code removed} is no longer read. */
    public record Deprecation(boolean removed, @Nullable String replacement, @Nullable String reason) {}

    /** Fills what this description lacks from another one. */
    DescribedProperty or(DescribedProperty other) {
        return new DescribedProperty(name, type == null ? other.type : type,
                defaultValue == null ? other.defaultValue : defaultValue,
                description == null ? other.description : description,
                deprecation == null ? other.deprecation : deprecation, values.isEmpty() ? other.values : values,
                map || other.map, keys.isEmpty() ? other.keys : keys);
    }

    /** Returns the approximate size of this property in a response, in characters. */
    int size() {
        return name.length() + length(type) + length(defaultValue) + length(description)
                + (deprecation == null ? 0 : length(deprecation.replacement) + length(deprecation.reason))
                + values.stream().mapToInt(String::length).sum() + keys.stream().mapToInt(String::length).sum();
    }

    private static int length(@Nullable String text) {
        return text == null ? 0 : text.length();
    }
}
