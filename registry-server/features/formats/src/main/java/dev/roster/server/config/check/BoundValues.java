package dev.roster.server.config.check;

import dev.roster.server.platform.Nesting;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A document's values under the names of a schema, as Spring Boot binds them: {@code pool.max-size}, {@code maxSize} below
 * {@code pool} and {@code pool.MAX_SIZE} are one property. A key that the schema does not name stays as it is written.
 */
final class BoundValues {

    private static final Pattern SEGMENT = Pattern.compile("\\[[^\\]]*+]|[^.\\[]++");
    private static final Pattern INDEX = Pattern.compile("\\[[0-9]+]");
    private static final List<String> BRANCHES = List.of("allOf", "anyOf", "oneOf");
    private static final List<String> CONDITIONS = List.of("if", "then", "else", "not");
    private static final int MAX_SUBSCHEMAS = 200;
    private static final int MAX_SPELLINGS = 8;

    private final JsonNode schema;
    private final Node root = new Node();
    private final Map<String, String> written = new HashMap<>();
    private int spellings = 1;

    /** A segment of a name, and whether a key of the document ends with it. */
    private record Segment(String text, boolean endsKey) {}

    private static final class Node {
        private final Map<String, Node> children = new LinkedHashMap<>();
        private final List<Optional<Object>> values = new ArrayList<>();
    }

    BoundValues(JsonNode schema, Map<String, @Nullable Object> document) {
        this.schema = schema;
        Level top = new Level(List.of(schema));
        document.forEach((key, value) -> collect(top, split(List.of(), key), key, value));
    }

    /** Returns the values; more than once if a property is written in several ways, since each may win. */
    List<Object> variants() {
        return IntStream.range(0, Math.min(spellings, MAX_SPELLINGS))
                .mapToObj(variant -> root.children.isEmpty() ? Map.of() : Objects.requireNonNull(value(root, variant)))
                .toList();
    }

    /** Returns how the document writes a value of the variants. */
    String written(String path) {
        return written.getOrDefault(path, path);
    }

    private static List<Segment> split(List<Segment> parents, String key) {
        List<String> texts = SEGMENT.matcher(key).results().map(MatchResult::group).toList();
        List<Segment> segments = new ArrayList<>(parents);
        if (texts.size() > Nesting.MAX_DEPTH || !join(texts).equals(key) || key.isEmpty()) {
            texts = List.of(key);
        }
        for (int i = 0; i < texts.size(); i++) {
            segments.add(new Segment(texts.get(i), i == texts.size() - 1));
        }
        return segments;
    }

    private void collect(Level top, List<Segment> name, String path, @Nullable Object value) {
        if (value instanceof Map<?, ?> map && !map.isEmpty()) {
            map.forEach((key, child) -> collect(top, split(name, key.toString()),
                    RevealedDocument.join(path, key.toString()), child));
        } else if (value instanceof List<?> list && !list.isEmpty()) {
            for (int i = 0; i < list.size(); i++) {
                collect(top, split(name, "[" + i + "]"), path + "[" + i + "]", list.get(i));
            }
        } else {
            Node node = root;
            Level level = top;
            String bound = "";
            for (int at = 0; at < name.size();) {
                int end = level.keyEnd(name, at);
                String key = level.spelling(text(name, at, end));
                node = node.children.computeIfAbsent(key, _ -> new Node());
                level = level.below(key);
                bound = RevealedDocument.join(bound, key);
                written.putIfAbsent(bound, text(name, 0, end));
                at = end;
            }
            written.put(bound, path);
            node.values.add(Optional.ofNullable(value));
            spellings = Math.max(spellings, node.values.size());
        }
    }

    private static @Nullable Object value(Node node, int variant) {
        if (node.children.isEmpty()) {
            return node.values.get(Math.min(variant, node.values.size() - 1)).orElse(null);
        }
        Map<String, @Nullable Object> map = new LinkedHashMap<>();
        node.children.forEach((key, child) -> map.put(key, value(child, variant)));
        boolean isList = map.containsKey("[0]") && map.keySet().stream().allMatch(INDEX.asMatchPredicate());
        return isList ? new ArrayList<>(map.values()) : map;
    }

    private static String text(List<Segment> name, int from, int to) {
        return join(name.subList(from, to).stream().map(Segment::text).toList());
    }

    private static String join(List<String> segments) {
        return segments.stream().reduce("", RevealedDocument::join);
    }

    private static String relaxed(String name) {
        return name.replace("-", "").replace("_", "").toLowerCase(Locale.ROOT);
    }

    /** The subschemas that apply to one value. */
    private final class Level {
        private final List<JsonNode> schemas = new ArrayList<>();
        private final Set<String> names = new HashSet<>();
        private final Map<String, String> byRelaxedName = new HashMap<>();
        private final Map<String, Level> children = new HashMap<>();
        private @Nullable Level unnamed;

        Level(List<JsonNode> applied) {
            Set<JsonNode> seen = Collections.newSetFromMap(new IdentityHashMap<>());
            Deque<JsonNode> open = new ArrayDeque<>(applied);
            while (!open.isEmpty() && schemas.size() < MAX_SUBSCHEMAS) {
                JsonNode one = open.pop();
                if (one.isObject() && seen.add(one)) {
                    schemas.add(one);
                    String reference = one.path("$ref").asString("");
                    if (reference.equals("#") || reference.startsWith("#/")) {
                        open.add(schema.at(reference.substring(1)));
                    }
                    BRANCHES.forEach(keyword -> open.addAll(one.path(keyword).values()));
                    CONDITIONS.forEach(keyword -> open.add(one.path(keyword)));
                    open.addAll(one.path("dependentSchemas").values());
                    one.path("properties").propertyNames().forEach(this::addName);
                    one.path("required").values().forEach(name -> addName(name.asString("")));
                }
            }
        }

        private void addName(String name) {
            names.add(name);
            byRelaxedName.putIfAbsent(relaxed(name), name);
        }

        String spelling(String key) {
            return names.contains(key) ? key : byRelaxedName.getOrDefault(relaxed(key), key);
        }

        /** Returns after which segment the next key ends. */
        int keyEnd(List<Segment> name, int from) {
            if (INDEX.matcher(name.get(from).text).matches()) {
                return from + 1;
            }
            int named = namedEnd(name, from);
            if (named > 0) {
                return named;
            }
            int end = from + 1;
            while (!name.get(end - 1).endsKey && !INDEX.matcher(name.get(end).text).matches()) {
                // The key of a map ends where the properties of its value begin.
                if (below("").namedEnd(name, end) > 0) {
                    break;
                }
                end++;
            }
            return end;
        }

        /** Returns the end of the longest key that the schema names, or 0. */
        private int namedEnd(List<Segment> name, int from) {
            for (int end = Math.min(name.size(), from + Nesting.MAX_DEPTH); end > from && !names.isEmpty(); end--) {
                if (byRelaxedName.containsKey(relaxed(text(name, from, end)))) {
                    return end;
                }
            }
            return 0;
        }

        Level below(String key) {
            if (names.contains(key)) {
                return children.computeIfAbsent(key,
                        _ -> new Level(schemas.stream().map(one -> one.path("properties").path(key)).toList()));
            }
            if (unnamed == null) {
                unnamed = new Level(schemas.stream()
                        .flatMap(one -> Stream.of(List.of(one.path("additionalProperties"), one.path("items")),
                                one.path("patternProperties").values(), one.path("prefixItems").values()))
                        .flatMap(Collection::stream).toList());
            }
            return unnamed;
        }
    }
}
