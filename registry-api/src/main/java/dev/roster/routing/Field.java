package dev.roster.routing;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A value of a parsed document with its path. Reading it as the wrong type throws {@link InvalidRulesException}.
 *
 * @param value null if the document does not have the field
 */
record Field(String path, @Nullable Object value) {
    private static final int MAX_TEXT = 256;
    private static final int MAX_QUOTED = 60;

    boolean isPresent() {
        return value != null;
    }

    /** Returns a field of this mapping. A name without a value is an error: an ignored condition would match all. */
    Field get(String name) {
        Field field = child(name, mapping().get(name));
        if (!field.isPresent() && mapping().containsKey(name)) {
            throw field.error("has no value", "a value, or no such field");
        }
        return field;
    }

    /** Rejects fields with other names. */
    Field only(String... names) {
        for (Object name : mapping().keySet()) {
            if (!List.of(names).contains(String.valueOf(name))) {
                throw child(String.valueOf(name), null).error("is unknown", "one of " + String.join(", ", names));
            }
        }
        return this;
    }

    <T> Map<String, T> entries(int max, Function<Field, T> reader) {
        checkSize(mapping().size(), 1, max);
        Map<String, T> entries = new LinkedHashMap<>();
        for (Object key : mapping().keySet()) {
            // Spring's convention, which the server follows, puts brackets around a key that is not a string.
            if (!(key instanceof String name) || name.startsWith("[")) {
                throw error("has the name " + key, "a name in quotes");
            }
            entries.put(name, reader.apply(get(name)));
        }
        return entries;
    }

    /** Returns the elements of a list, none if it is absent. A single value counts as a list of one. */
    List<Field> elements(int min, int max) {
        if (!(value instanceof List<?> list)) {
            return isPresent() ? List.of(this) : List.of();
        }
        checkSize(list.size(), min, max);
        return IntStream.range(0, list.size()).mapToObj(i -> new Field(path + "[" + i + "]", list.get(i))).toList();
    }

    List<String> texts(int max) {
        return elements(1, max).stream().map(Field::text).toList();
    }

    /** Numbers are not converted, since YAML reads the version 1.10 as 1.1. */
    String text() {
        if (!(value instanceof String text)) {
            throw invalid("a string in quotes");
        }
        if (text.isEmpty() || text.length() > MAX_TEXT) {
            throw invalid("1 to " + MAX_TEXT + " characters");
        }
        return text;
    }

    @Nullable
    String optionalText() {
        return isPresent() ? text() : null;
    }

    double number(long min, long max, double otherwise) {
        if (value instanceof Number number && number.doubleValue() >= min && number.doubleValue() <= max) {
            return number.doubleValue();
        }
        if (isPresent()) {
            throw invalid("a number from " + min + " to " + max);
        }
        return otherwise;
    }

    boolean flag(boolean otherwise) {
        if (value instanceof Boolean flag) {
            return flag;
        }
        if (isPresent()) {
            throw invalid("true or false");
        }
        return otherwise;
    }

    /** Returns an error that quotes the value. */
    InvalidRulesException invalid(String expected) {
        if (value instanceof Map || value instanceof List) {
            return error(value instanceof Map ? "is a mapping" : "is a list", expected);
        }
        String shown = value instanceof String ? "'" + value + "'" : value == null ? "missing" : value.toString();
        return error("is " + (shown.length() > MAX_QUOTED ? shown.substring(0, MAX_QUOTED) + "..." : shown), expected);
    }

    InvalidRulesException error(String problem, String expected) {
        return new InvalidRulesException(path, path + " " + problem, expected);
    }

    private Field child(String name, @Nullable Object its) {
        return new Field(path.isEmpty() ? name : path + "." + name, its);
    }

    private Map<?, ?> mapping() {
        if (value instanceof Map<?, ?> map) {
            return map;
        }
        if (isPresent()) {
            throw invalid("a mapping");
        }
        return Map.of();
    }

    private void checkSize(int size, int min, int max) {
        if (isPresent() && (size < min || size > max)) {
            throw error("has " + size + " entries", min + " to " + max);
        }
    }
}
