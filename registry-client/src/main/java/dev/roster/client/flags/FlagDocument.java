package dev.roster.client.flags;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The text of a flag set: JSON or YAML, with {@code flags} as an object or a list. Callers read every form as if
 * {@code flags} were an object. YAML needs SnakeYAML on the class path. Immutable.
 */
public final class FlagDocument {

    private static final String FLAGS = "flags";
    private static final String KEY = "key";

    private final boolean yaml;
    private final Map<String, @Nullable Object> fields;
    private final @Nullable Map<String, Integer> indexes;

    private FlagDocument(boolean yaml, @Nullable Object root) {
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
                return new FlagDocument(true, YamlTree.read(text));
            } catch (NoClassDefFoundError e) {
                throw new IllegalArgumentException(notJson.getMessage() + " (YAML needs org.yaml:snakeyaml)", e);
            }
        }
        return new FlagDocument(false, json);
    }

    /** Returns the top-level fields; do not modify them. */
    public Map<String, @Nullable Object> fields() {
        return fields;
    }

    /** Returns the definitions by key; do not modify them. */
    public Map<String, @Nullable Object> flags() {
        return FlagJson.fields(fields.get(FLAGS));
    }

    /** Returns whether the text is not JSON. */
    public boolean isYaml() {
        return yaml;
    }

    /** Returns whether {@code flags} is written as a list. */
    public boolean isList() {
        return indexes != null;
    }

    /** Returns the place of a flag, for a {@link FlagProblem}. */
    public String pathOf(String key) {
        return indexes == null ? "flags." + key : "flags[" + indexes.get(key) + "]";
    }
}
