package dev.roster.console.services;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The parameters of a list's address, from which its links are made. None is empty. */
record Query(Map<String, String> values) {
    static final Query NONE = new Query(Map.of());

    /** With another value, or without the parameter if the value is null or blank. */
    public Query with(String name, @Nullable String value) {
        Map<String, String> changed = new TreeMap<>(values);
        if (value == null || value.isBlank()) {
            changed.remove(name);
        } else {
            changed.put(name, value);
        }
        return new Query(changed);
    }

    public @Nullable String get(String name) {
        return values.get(name);
    }

    /** The same page with these parameters. */
    public String link() {
        return values.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + URLEncoder.encode(entry.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&", "?", ""));
    }
}
