package dev.roster.cli.config;

import dev.roster.api.config.ConfigFormat;
import dev.roster.cli.command.Json;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;

/**
 * The lines of a text in any format as names and values. A name includes the lines that it is indented under. A comment,
 * a list element or another line without a value is its own name.
 */
record TextEntries(Map<String, String> values) {
    private static final Pattern NAME_AND_VALUE = Pattern.compile("(?!- |#)(<[^>]*>|[^:=]*[:=])(.*)");
    private static final Pattern CONTENT = Pattern.compile("[\\p{L}\\p{N}]");
    private static final int MAX_NAME = 1000;

    private record Parent(int indent, String name) {}

    /** How many of the changes between two versions a text has, and how many it has as they were before. */
    record Changes(int kept, int takenBack) {}

    static TextEntries of(ConfigFormat format, String text) {
        Map<String, String> values = new HashMap<>();
        Map<String, Integer> occurrences = new HashMap<>();
        Deque<Parent> parents = new ArrayDeque<>();
        for (String line : inLines(format, text).lines().filter(CONTENT.asPredicate()).toList()) {
            int indent = line.length() - line.stripLeading().length();
            String entry = line.strip();
            if (entry.startsWith("#")) {
                values.put(entry, "");
                continue;
            }
            while (!parents.isEmpty() && parents.element().indent() >= indent) {
                parents.pop();
            }
            Matcher pair = NAME_AND_VALUE.matcher(entry);
            boolean named = pair.matches();
            String name = (parents.isEmpty() ? "" : parents.element().name()) + "\n" + (named ? pair.group(1) : entry);
            String value = named ? pair.group(2).replaceAll("[\"']|,$", "").strip() : "";
            parents.push(new Parent(indent, name.substring(Math.max(0, name.length() - MAX_NAME))));
            // Two authors often add the same parent, such as "spring:", for different properties.
            if (!named || !Set.of("", "{", "[").contains(value)) {
                values.put(name + "\n" + occurrences.merge(name, 1, Integer::sum), value);
            }
        }
        return new TextEntries(values);
    }

    private static String inLines(ConfigFormat format, String text) {
        try {
            return format == ConfigFormat.JSON ? Json.MAPPER.readTree(text).toPrettyString() : text;
        } catch (JacksonException e) {
            // The server's check reports the place.
            return text;
        }
    }

    /** An entry that has a third value here counts as neither kept nor taken back. */
    Changes compare(TextEntries before, TextEntries after) {
        Set<String> changed = new HashSet<>(before.values.keySet());
        changed.addAll(after.values.keySet());
        changed.removeIf(name -> before.agrees(after, name));
        return new Changes((int) changed.stream().filter(name -> agrees(after, name)).count(),
                (int) changed.stream().filter(name -> agrees(before, name)).count());
    }

    private boolean agrees(TextEntries other, String name) {
        return Objects.equals(values.get(name), other.values.get(name));
    }
}
