package dev.roster.server.config.edit;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/**
 * What to write at a property name: one value, or a whole list or mapping.
 *
 * @param text the value; ignored if there are children
 * @param string whether it must stay a string even if it looks like a number or a boolean
 * @param children by the next segment of their names
 */
record NewValue(String text, boolean string, SequencedMap<String, NewValue> children) {

    static NewValue of(String text, boolean string) {
        return new NewValue(text, string, new LinkedHashMap<>());
    }

    /** Builds a list or mapping from values by the ends of their names. An empty end stands for a single value. */
    static NewValue of(Map<String, NewValue> values) {
        NewValue root = of("", false);
        for (Map.Entry<String, NewValue> value : values.entrySet()) {
            List<String> segments = PropertyNames.segments(value.getKey());
            if (segments.isEmpty()) {
                return value.getValue();
            }
            NewValue parent = root;
            for (String segment : segments.subList(0, segments.size() - 1)) {
                parent = parent.children.computeIfAbsent(segment, _ -> of("", false));
            }
            parent.children.put(segments.getLast(), of(value.getValue().text, value.getValue().string));
        }
        return root;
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
