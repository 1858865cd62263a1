package dev.roster.client.flags;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The text of a flag set: JSON or YAML, with {@code flags} as an object or a list. Callers read and edit every form as if
 * {@code flags} were an object, and edits keep the form. YAML needs SnakeYAML on the class path. Immutable.
 */
public final class FlagDocument {

    /** Each edit in place parses the JSON. With more of them, it is written anew. */
    private static final int MAX_JSON_EDITS_IN_PLACE = 10;
    private static final String FLAGS = "flags";
    private static final String KEY = "key";

    private final String text;
    private final boolean yaml;
    private final Map<String, @Nullable Object> fields;
    private final @Nullable Map<String, Integer> indexes;

    private FlagDocument(String text, boolean yaml, @Nullable Object root) {
        this.text = text;
        this.yaml = yaml;
        this.fields = new LinkedHashMap<>(FlagJson.fields(root));
        if (!(fields.get(FLAGS) instanceof List<?> list)) {
            indexes = null;
            return;
        }
        indexes = new HashMap<>();
        Map<String, Object> flags = new LinkedHashMap<>();
        for (int i = 0; i < list.size(); i++) {
            Map<String, @Nullable Object> flag = new LinkedHashMap<>(FlagJson.fields(list.get(i)));
            Object key = flag.remove(KEY);
            if (!(key instanceof String name) || flags.put(name, flag) != null) {
                throw new IllegalArgumentException(
                        FlagProblem.describe(key) + " in flags[" + i + "].key, which must be a unique string");
            }
            indexes.put(name, i);
        }
        fields.put(FLAGS, flags);
    }

    /**
     * Reads a set, whose flags need not be valid.
     *
     * @throws IllegalArgumentException with what was found instead
     */
    public static FlagDocument read(String text) {
        Object json;
        try {
            json = FlagJson.read(text);
        } catch (IllegalArgumentException notJson) {
            try {
                return new FlagDocument(text, true, YamlTree.read(text).value());
            } catch (NoClassDefFoundError e) {
                throw new IllegalArgumentException(notJson.getMessage() + " (YAML needs org.yaml:snakeyaml)", e);
            }
        }
        return new FlagDocument(text, false, json);
    }

    /** Returns the top-level fields; do not modify them. */
    public Map<String, @Nullable Object> fields() {
        return fields;
    }

    /** Returns the definitions by key; do not modify them. */
    public Map<String, @Nullable Object> flags() {
        return FlagJson.fields(fields.get(FLAGS));
    }

    /** Returns whether {@code flags} is written as a list. */
    public boolean isList() {
        return indexes != null;
    }

    /** Returns the place of a flag, for a {@link FlagProblem}. */
    public String pathOf(String key) {
        return indexes == null ? "flags." + key : "flags[" + indexes.get(key) + "]";
    }

    /** Returns the text with a field added or replaced, or removed if the value is null. Its parent must exist. */
    public String with(@Nullable Object value, String... path) {
        return with(Map.of(List.of(path), Optional.ofNullable(value)));
    }

    /** Returns the text with several such edits, by path. */
    public String with(Map<List<String>, Optional<Object>> edits) {
        if (!yaml && edits.size() <= MAX_JSON_EDITS_IN_PLACE) {
            String json = text;
            for (var edit : edits.entrySet()) {
                json = read(json).editJson(edit.getValue().orElse(null), edit.getKey().toArray(String[]::new));
            }
            return json;
        }
        Map<String, @Nullable Object> root = new LinkedHashMap<>(fields);
        edits.forEach((path, value) -> put(root, path, value.orElse(null)));
        if (isList()) {
            root.put(FLAGS, elements(root.get(FLAGS)));
        }
        return yaml ? YamlEditor.edit(text, root) : FlagJson.pretty(root) + "\n";
    }

    private String editJson(@Nullable Object value, String[] path) {
        if (indexes == null || !path[0].equals(FLAGS)) {
            return FlagJson.with(text, value, path);
        }
        if (path.length == 1) {
            return FlagJson.with(text, elements(value), path);
        }
        String key = path[1];
        path[1] = indexes.getOrDefault(key, indexes.size()).toString();
        return FlagJson.with(text, path.length == 2 && value != null ? element(key, value) : value, path);
    }

    /** Copies the objects on the path, which aliases may share. */
    private static void put(Map<String, @Nullable Object> root, List<String> path, @Nullable Object value) {
        Map<String, @Nullable Object> parent = root;
        for (String name : path.subList(0, path.size() - 1)) {
            Map<String, @Nullable Object> copy = new LinkedHashMap<>(FlagJson.fields(parent.get(name)));
            parent.put(name, copy);
            parent = copy;
        }
        parent.compute(path.get(path.size() - 1), (name, old) -> value);
    }

    private static List<Object> elements(@Nullable Object flags) {
        return FlagJson.fields(flags).entrySet().stream().map(flag -> element(flag.getKey(), flag.getValue())).toList();
    }

    private static Object element(String key, @Nullable Object flag) {
        Map<String, @Nullable Object> element = new LinkedHashMap<>();
        element.put(KEY, key);
        element.putAll(FlagJson.fields(flag));
        return element;
    }
}
