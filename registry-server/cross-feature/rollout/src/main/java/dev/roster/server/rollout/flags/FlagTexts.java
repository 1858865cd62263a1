package dev.roster.server.rollout.flags;

import dev.roster.client.flags.FlagDocument;
import dev.roster.client.flags.FlagJson;
import dev.roster.client.flags.FlagSet;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.check.KilledFlags;
import dev.roster.server.config.edit.LineMerge;
import dev.roster.server.config.edit.TreeEdits;
import dev.roster.server.config.format.DocumentFormat;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Switches, edits and reverts flags in the text of their set, also of one that is invalid. */
public enum FlagTexts implements KilledFlags {
    INSTANCE;

    /** A flag's rules and variants only make sense as a whole, so a revert looks no deeper than its fields. */
    private static final int DEPTH = 3;

    private static final String DISABLED = "DISABLED";
    private static final String EVALUATORS = "$evaluators";

    @Override
    public Map<String, Boolean> states(String content) {
        Map<String, Boolean> states = new HashMap<>();
        FlagJson.fields(read(content).orElse(Map.of()).get("flags")).forEach((key, flag) -> {
            if (flag instanceof Map<?, ?> fields) {
                states.put(key, !DISABLED.equals(fields.get("state")));
            }
        });
        return states;
    }

    @Override
    public String disable(String content, Collection<String> flags) {
        Map<List<String>, Optional<Object>> edits = new LinkedHashMap<>();
        flags.forEach(flag -> edits.put(List.of("flags", flag, "state"), Optional.of(DISABLED)));
        return with(content, edits);
    }

    @Override
    public Optional<String> sharedItem() {
        return Optional.of(FlagSet.ITEM_PREFIX + FlagSet.SHARED);
    }

    @Override
    public String keepDisabled(String current, String next, Collection<String> flags) {
        Map<String, @Nullable Object> from = read(current).orElse(Map.of());
        Map<String, @Nullable Object> to = read(next).orElse(Map.of());
        Map<String, @Nullable Object> all = new LinkedHashMap<>(FlagJson.fields(to.get("flags")));
        List<String> missing = flags.stream().filter(flag -> !all.containsKey(flag)).toList();
        if (missing.isEmpty()) {
            return disable(next, flags);
        }
        missing.forEach(flag -> all.put(flag, FlagJson.fields(from.get("flags")).get(flag)));
        String text = with(to.isEmpty() ? "{}\n" : next, all, List.of("flags"));
        if (from.containsKey(EVALUATORS)
                && missing.stream().anyMatch(flag -> FlagJson.compact(all.get(flag)).contains("$ref"))) {
            Map<String, @Nullable Object> evaluators = new LinkedHashMap<>(FlagJson.fields(from.get(EVALUATORS)));
            evaluators.putAll(FlagJson.fields(to.get(EVALUATORS)));
            text = with(text, evaluators, List.of(EVALUATORS));
        }
        return disable(text, flags);
    }

    static String enable(String content, String flag) {
        return with(content, "ENABLED", List.of("flags", flag, "state"));
    }

    /**
     * Returns the text with a field added or replaced, or removed if its JSON is null. Paths treat {@code flags} as an object,
     * even where it is written as a list.
     *
     * @throws InvalidArgumentException if an argument cannot be read
     */
    public static String edit(DocumentFormat format, String content, List<String> path, @Nullable String json) {
        if (path.isEmpty() || path.size() > DEPTH || path.stream().anyMatch(Objects::isNull)) {
            throw new InvalidArgumentException("flags.path", path, "1 to " + DEPTH + " keys");
        }
        if ((format != DocumentFormat.JSON && format != DocumentFormat.YAML) || format.check(content).isPresent()
                || read(content).isEmpty()) {
            throw new InvalidArgumentException("content", null, "JSON or YAML in flagd's format");
        }
        try {
            return with(content, json == null ? null : FlagJson.read(json), path);
        } catch (IllegalArgumentException e) {
            throw new InvalidArgumentException("flags.json", e.getMessage(), "a JSON value");
        }
    }

    private static String with(String content, @Nullable Object value, List<String> path) {
        return with(content, Map.of(path, Optional.ofNullable(value)));
    }

    private static String with(String content, Map<List<String>, Optional<Object>> edits) {
        return edits.isEmpty() ? content : write(content, edited(FlagDocument.read(content).fields(), edits));
    }

    /** Copies the objects on each path, which aliases may share. */
    private static Map<String, @Nullable Object> edited(Map<String, @Nullable Object> fields,
            Map<List<String>, Optional<Object>> edits) {
        Map<String, @Nullable Object> root = new LinkedHashMap<>(fields);
        edits.forEach((path, value) -> {
            Map<String, @Nullable Object> parent = root;
            for (String name : path.subList(0, path.size() - 1)) {
                Map<String, @Nullable Object> copy = new LinkedHashMap<>(FlagJson.fields(parent.get(name)));
                parent.put(name, copy);
                parent = copy;
            }
            parent.compute(path.getLast(), (_, _) -> value.orElse(null));
        });
        return root;
    }

    private static String write(String content, Map<String, @Nullable Object> fields) {
        FlagDocument form = FlagDocument.read(content);
        return TreeEdits.edit(content, asWritten(form, fields), text -> {
            FlagDocument read = text.equals(content) ? form : FlagDocument.read(text);
            return asWritten(read, read.fields());
        }, form.isYaml() ? null : FlagJson::pretty);
    }

    private static Map<String, @Nullable Object> asWritten(FlagDocument form, Map<String, @Nullable Object> fields) {
        Map<String, @Nullable Object> root = new LinkedHashMap<>(fields);
        if (form.isList() && fields.get("flags") instanceof Map) {
            Map<String, @Nullable Object> flags = FlagJson.fields(fields.get("flags"));
            root.replace("flags", Stream.concat(form.flags().keySet().stream(), flags.keySet().stream()).distinct()
                    .filter(flags::containsKey).map(key -> {
                        Map<String, @Nullable Object> element = new LinkedHashMap<>(Map.of("key", key));
                        element.putAll(FlagJson.fields(flags.get(key)));
                        return element;
                    }).toList());
        }
        return root;
    }

    /** Starts from the merged lines, which bring back comments and order, and corrects the values that they get wrong. */
    static Optional<String> revert(String before, String after, String current, Predicate<String> overwrites) {
        Map<List<String>, Optional<Object>> edits = new LinkedHashMap<>();
        LineMerge lines = LineMerge.of(after, before, current, (_, own) -> own);
        return read(before)
                .flatMap(old -> read(after).filter(changed -> !changed.equals(old) || lines.collisions() == 0)
                        .flatMap(changed -> read(current).map(now -> {
                            collect(List.of(), old, changed, now, overwrites, edits);
                            boolean usable = read(lines.text()).isPresent()
                                    && FlagDocument.read(lines.text()).isYaml() == FlagDocument.read(current).isYaml();
                            return write(usable ? lines.text() : current, edited(now, edits));
                        })));
    }

    private static void collect(List<String> path, @Nullable Object before, @Nullable Object after,
            @Nullable Object current,
            Predicate<String> overwrites, Map<List<String>, Optional<Object>> edits) {
        if (Objects.equals(before, after) || Objects.equals(before, current)) {
            return;
        }
        if (path.size() < DEPTH && before instanceof Map && after instanceof Map && current instanceof Map) {
            Set<String> keys = new LinkedHashSet<>(FlagJson.fields(before).keySet());
            keys.addAll(FlagJson.fields(after).keySet());
            for (String key : keys) {
                collect(Stream.concat(path.stream(), Stream.of(key)).toList(), FlagJson.fields(before).get(key),
                        FlagJson.fields(after).get(key), FlagJson.fields(current).get(key), overwrites, edits);
            }
        } else if (Objects.equals(after, current) || overwrites.test(String.join(".", path))) {
            edits.put(path, Optional.ofNullable(before));
        }
    }

    private static Optional<Map<String, @Nullable Object>> read(String content) {
        try {
            return Optional.of(FlagDocument.read(content).fields());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
