package dev.roster.cli.config;

import com.github.difflib.DiffUtils;
import dev.roster.api.config.ConfigFormat;
import dev.roster.cli.command.Json;
import dev.roster.cli.publish.TextDiff;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;

/**
 * The lines of a text in any format as names and values. A name includes the lines that it is indented under. A comment,
 * a list element or another line without a value is its own name.
 */
record TextEntries(Map<String, String> values) {
    private static final Pattern NAME_AND_VALUE = Pattern.compile("(?!- |#)(<[^>]*>|[^:=]*[:=])(.*)");
    private static final Pattern CONTENT = Pattern.compile("[\\p{L}\\p{N}]");
    private static final int MAX_NAME = 1000;
    private static final int MAX_LABEL = 80;

    private record Parent(int indent, String name) {}

    static TextEntries of(ConfigFormat format, String text) {
        Map<String, String> values = new HashMap<>();
        Map<String, Integer> occurrences = new HashMap<>();
        Deque<Parent> parents = new ArrayDeque<>();
        for (String line : inLines(format, text).lines().filter(CONTENT.asPredicate()).toList()) {
            String entry = line.strip();
            // The elements of a YAML list need no more indent than its name.
            int indent = line.length() - line.stripLeading().length() + (entry.startsWith("- ") ? 1 : 0);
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

    /**
     * Returns whether a text has all changes from one text to another: only then do the lines that differ add up.
     * Unlike entries, this notices order, quotes and empty values.
     */
    static boolean hasChanges(ConfigFormat format, String text, String before, String after) {
        return distance(format, before, text) == distance(format, before, after) + distance(format, after, text);
    }

    private static int distance(ConfigFormat format, String one, String other) {
        return DiffUtils.diff(lines(format, one), lines(format, other)).getDeltas().stream()
                .mapToInt(delta -> delta.getSource().size() + delta.getTarget().size()).sum();
    }

    private static List<String> lines(ConfigFormat format, String text) {
        return inLines(format, text).lines()
                .map(line -> format == ConfigFormat.JSON ? line.replaceFirst(",$", "") : line).toList();
    }

    private static String inLines(ConfigFormat format, String text) {
        try {
            return format == ConfigFormat.JSON ? Json.MAPPER.readTree(text).toPrettyString() : text;
        } catch (JacksonException e) {
            // The server's check reports the place.
            return text;
        }
    }

    /** Returns the names of the entries that are added, removed or changed. */
    Set<String> differences(TextEntries other) {
        Set<String> changed = new HashSet<>(values.keySet());
        changed.addAll(other.values.keySet());
        changed.removeIf(name -> agrees(other, name));
        return changed;
    }

    /** Returns the labels of the encrypted secrets that another text does not have. */
    Set<String> newSecrets(TextEntries other) {
        return values.keySet().stream()
                .filter(name -> TextDiff.hasSecrets(name + values.get(name)) && !agrees(other, name))
                .map(TextEntries::label).collect(Collectors.toCollection(TreeSet::new));
    }

    boolean agrees(TextEntries other, String name) {
        return Objects.equals(values.get(name), other.values.get(name));
    }

    boolean agreesWithAny(Collection<TextEntries> others, String name) {
        return others.stream().anyMatch(other -> agrees(other, name));
    }

    /** Returns the name of an entry for people, such as {@code db.pool}. An element has that of its list. */
    static String label(String name) {
        String path = name.replaceFirst("\n\\d+$", "").replaceFirst("(?s)(?<=.)\n- .*", "")
                .replaceAll("\\{cipher}[\\w.-]*", TextDiff.MASK)
                .replaceAll("(?m)\"| *[:=]$", "").strip().replace('\n', '.');
        return path.length() > MAX_LABEL ? "…" + path.substring(path.length() - MAX_LABEL) : path;
    }
}
