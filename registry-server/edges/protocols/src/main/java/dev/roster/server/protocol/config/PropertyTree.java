package dev.roster.server.protocol.config;

import dev.roster.server.problem.ProblemException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Builds nested maps and lists from flat properties. Where a name collides with the value of another, as
 * {@code level.org.shop} does with {@code level.org}, its remainder stays one key, so that no property is lost.
 */
final class PropertyTree {

    /** An index of a list. */
    static final Pattern INDEX = Pattern.compile("\\[(\\d{1,9})]");

    private static final int MAX_DEPTH = 100;

    /**
     * Limit (Spring Cloud Config): Entries of a merged YAML or JSON response.
     *
     * <p>Maximum entries and elements, the gaps in lists included.
     */
    private static final int MAX_NODES = 200_000;

    private final Set<String> names;
    private final Node root = new Node();
    private int nodes;

    /** Has a value, entries or elements. */
    private static final class Node {
        private final Map<String, Node> entries = new LinkedHashMap<>();
        private final NavigableMap<Integer, Node> elements = new TreeMap<>();
        private @Nullable Object value;
    }

    private PropertyTree(Set<String> names) {
        this.names = names;
    }

    /** Returns the properties as nested maps and lists; gaps in lists are null. */
    static Map<String, Object> of(Map<String, Object> properties) {
        PropertyTree tree = new PropertyTree(properties.keySet());
        properties.forEach((name, value) -> tree.leaf(name).value = value);
        return tree.map(tree.root);
    }

    private Node leaf(String name) {
        Node map = root;
        int from = 0;
        int depth = 0;
        while (true) {
            int end = endOfPart(name, from);
            String part = name.substring(from, end);
            depth += 1 + (int) part.chars().filter(c -> c == '[').count();
            Node next = depth > MAX_DEPTH ? null : follow(map, name, from, end);
            if (next == null) {
                return entry(map, name.substring(from));
            }
            if (end == name.length()) {
                return next;
            }
            map = next;
            from = end + 1;
        }
    }

    /** Returns the node of a part such as {@code hosts[0]}, null if another property is in the way. */
    private @Nullable Node follow(Node map, String name, int from, int end) {
        List<MatchResult> indexes = INDEX.matcher(name).region(from, end).results().toList();
        int key = end - indexes.stream().mapToInt(index -> index.group().length()).sum();
        boolean goesOn = end < name.length();
        if (key == from || (!indexes.isEmpty() && indexes.getFirst().start() != key)
                || (goesOn && names.contains(name.substring(0, end)))
                || indexes.stream().anyMatch(index -> names.contains(name.substring(0, index.start())))) {
            return null;
        }
        Node node = entry(map, name.substring(from, key));
        for (MatchResult index : indexes) {
            if (!node.entries.isEmpty()) {
                return null;
            }
            node = node.elements.computeIfAbsent(Integer.valueOf(index.group(1)), _ -> newNode());
        }
        return node.elements.isEmpty() ? node : null;
    }

    /** Dots within brackets are not separators. */
    private static int endOfPart(String name, int from) {
        boolean bracketed = false;
        for (int at = from; at < name.length(); at++) {
            char c = name.charAt(at);
            if (c == '.' && !bracketed) {
                return at;
            }
            bracketed = c == '[' || (bracketed && c != ']');
        }
        return name.length();
    }

    private Node entry(Node map, String key) {
        return map.entries.computeIfAbsent(key, _ -> newNode());
    }

    private Node newNode() {
        count(1);
        return new Node();
    }

    private Map<String, Object> map(Node node) {
        Map<String, Object> map = new LinkedHashMap<>();
        node.entries.forEach((key, below) -> map.put(key, content(below)));
        return map;
    }

    private Object content(Node node) {
        if (node.elements.isEmpty()) {
            return node.value == null ? map(node) : node.value;
        }
        int size = node.elements.lastKey() + 1;
        count(size - node.elements.size());
        Object[] list = new Object[size];
        node.elements.forEach((index, below) -> list[index] = content(below));
        return Arrays.asList(list);
    }

    private void count(int more) {
        nodes += more;
        if (nodes > MAX_NODES) {
            throw ProblemException.invalidArgument("properties", nodes + " entries and elements or more",
                    "at most " + MAX_NODES + ", gaps in lists included; ask for .properties instead");
        }
    }
}
