package dev.roster.server.config.spring;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.util.PropertyPlaceholderHelper;

/** Finds the placeholders that no document defines, which only the application can resolve. Not thread-safe. */
public final class Placeholders {
    private static final String START = "${";
    private static final String DEFAULT = ":";

    /** Maximum placeholders per text and maximum depth of references; more are not examined. */
    private static final int MOST = 20;

    /** Longest value that can be part of a name. */
    private static final int LONGEST = 200;

    private static final PropertyPlaceholderHelper HELPER = new PropertyPlaceholderHelper(START, "}", DEFAULT, '\\',
            true);

    private final Values values;
    private final Map<String, Set<String>> known = new HashMap<>();

    public Placeholders(Values values) {
        this.values = values;
    }

    /** Finds the value of a property, null if no document has it. */
    @FunctionalInterface
    public interface Values {
        @Nullable
        String find(String name);
    }

    /** Returns the undefined names that a text refers to, directly or indirectly. */
    public List<String> open(String text) {
        return text.contains(START) ? List.copyOf(open(text, 0)) : List.of();
    }

    @SuppressWarnings("MixedMutabilityReturnType")
    private Set<String> open(String text, int depth) {
        if (depth == MOST || count(text) > MOST) {
            return Set.of();
        }
        Set<String> open = new LinkedHashSet<>();
        try {
            HELPER.replacePlaceholders(text, name -> resolve(name, depth, open));
        } catch (IllegalArgumentException e) {
            // Unresolvable for the application too, as with a circular reference: the value is shown as written.
            return open;
        }
        return open;
    }

    /** Substitutes a short or empty value: only the requested names matter, not the result. */
    private @Nullable String resolve(String name, int depth, Set<String> open) {
        String value = values.find(name);
        if (value == null) {
            if (name.contains(DEFAULT)) {
                // Spring first looks up the whole "name:default", then the name alone.
                return null;
            }
            open.add(name);
            return "";
        }
        if (!value.contains(START)) {
            return value.length() > LONGEST ? "" : value;
        }
        Set<String> below = known.get(name);
        if (below == null) {
            known.put(name, Set.of());
            below = open(value, depth + 1);
            known.put(name, below);
        }
        open.addAll(below);
        return "";
    }

    private static int count(String text) {
        int count = 0;
        for (int at = text.indexOf(START); at >= 0; at = text.indexOf(START, at + START.length())) {
            count++;
        }
        return count;
    }
}
