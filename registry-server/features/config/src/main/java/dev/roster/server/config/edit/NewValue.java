package dev.roster.server.config.edit;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * What to write at a property name: one value, or a whole list or mapping.
 *
 * @param text the value; ignored if there are children
 * @param string whether it must stay a string even if it looks like a number or a boolean
 * @param written how a text of the same format has it; null if it comes from elsewhere
 * @param children by the next segment of their names
 */
record NewValue(String text, boolean string, @Nullable Written written, SequencedMap<String, NewValue> children) {

    /**
     * What Spring's view of a value loses, and other readers of the document need.
     *
     * @param literal its spelling unless it is a string, such as {@code null}, {@code []} or {@code 1.10}
     * @param keys the keys that lead to it, which may contain dots
     */
    record Written(@Nullable String literal, List<String> keys) {}

    static NewValue of(String text, boolean string) {
        return new NewValue(text, string, null, new LinkedHashMap<>());
    }

    /** Builds what stands at a name from the values at or below it, by their full names. */
    static NewValue of(String name, Map<String, NewValue> values) {
        NewValue root = of("", false);
        for (Map.Entry<String, NewValue> value : values.entrySet()) {
            List<String> segments = value.getValue().keys(value.getKey(), name.length(), value.getKey().length());
            if (segments.isEmpty()) {
                return value.getValue();
            }
            NewValue parent = root;
            for (String segment : segments.subList(0, segments.size() - 1)) {
                parent = parent.children.computeIfAbsent(segment, _ -> of("", false));
            }
            parent.children.put(segments.getLast(), value.getValue().as(value.getValue().written));
        }
        return root;
    }

    NewValue as(@Nullable Written how) {
        return new NewValue(text, string, how, new LinkedHashMap<>());
    }

    /** Returns this value in the given characters, unless they are null. */
    NewValue withLiteral(@Nullable String literal) {
        return literal == null ? this : as(new Written(literal, written == null ? List.of() : written.keys));
    }

    @Nullable
    String literal() {
        return written == null ? null : written.literal;
    }

    /** Splits a part of this value's name into keys: as they are written, or else at every dot. */
    List<String> keys(String name, int from, int to) {
        return Objects.requireNonNullElseGet(writtenKeys(name, from, to),
                () -> PropertyNames.segments(name.substring(from, to)));
    }

    /** Returns null unless the written keys spell the name, and the part begins and ends with one. */
    @Nullable
    List<String> writtenKeys(String name, int from, int to) {
        if (written == null) {
            return children.isEmpty() ? null : children.firstEntry().getValue().writtenKeys(name, from, to);
        }
        List<Integer> ends = new ArrayList<>(List.of(0));
        for (int i = 1; i <= written.keys.size(); i++) {
            ends.add(PropertyNames.join(written.keys.subList(0, i)).length());
        }
        return PropertyNames.join(written.keys).regionMatches(0, name, 0, to) && ends.contains(from)
                && ends.contains(to)
                        ? written.keys.subList(ends.indexOf(from), ends.indexOf(to))
                        : null;
    }

    /** Returns this value nested in the given keys. */
    NewValue below(List<String> keys) {
        NewValue nested = this;
        for (String key : keys.reversed()) {
            NewValue parent = of("", false);
            parent.children.put(key, nested);
            nested = parent;
        }
        return nested;
    }

    /** Adds the children of another value, at any depth. */
    void addAll(NewValue other) {
        other.children.forEach((key, child) -> children.merge(key, child, (own, _) -> {
            own.addAll(child);
            return own;
        }));
    }

    boolean isScalar() {
        return children.isEmpty();
    }

    boolean isList() {
        int index = 0;
        for (String key : children.keySet()) {
            if (!key.equals("[" + index++ + "]")) {
                return false;
            }
        }
        return index > 0;
    }
}
