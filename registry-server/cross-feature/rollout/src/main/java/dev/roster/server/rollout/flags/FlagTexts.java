package dev.roster.server.rollout.flags;

import dev.roster.client.flags.FlagDocument;
import dev.roster.client.flags.FlagJson;
import dev.roster.client.flags.FlagSet;
import dev.roster.server.config.check.KilledFlags;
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

/** Switches and reverts flags in the text of their set, also of one that is invalid. */
enum FlagTexts implements KilledFlags {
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
        return edits.isEmpty() ? content : FlagDocument.read(content).with(edits);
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
        String text = FlagDocument.read(to.isEmpty() ? "{}\n" : next).with(all, "flags");
        if (from.containsKey(EVALUATORS)
                && missing.stream().anyMatch(flag -> FlagJson.compact(all.get(flag)).contains("$ref"))) {
            Map<String, @Nullable Object> evaluators = new LinkedHashMap<>(FlagJson.fields(from.get(EVALUATORS)));
            evaluators.putAll(FlagJson.fields(to.get(EVALUATORS)));
            text = FlagDocument.read(text).with(evaluators, EVALUATORS);
        }
        return disable(text, flags);
    }

    static String enable(String content, String flag) {
        return FlagDocument.read(content).with("ENABLED", "flags", flag, "state");
    }

    static Optional<String> revert(String before, String after, String current, Predicate<String> overwrites) {
        Map<List<String>, Optional<Object>> edits = new LinkedHashMap<>();
        return read(before).flatMap(old -> read(after).flatMap(changed -> read(current).map(now -> {
            collect(List.of(), old, changed, now, overwrites, edits);
            return FlagDocument.read(current).with(edits);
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
