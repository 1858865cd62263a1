package dev.roster.server.config.check;

import dev.roster.server.config.format.ReferenceMarker;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** The values of a document with its secrets in plaintext. For validation only; never expose them. */
final class RevealedDocument {
    private static final String MARK = "{secret}";
    private static final String ENCRYPTED = "{cipher}";

    private final BiFunction<String, String, Optional<String>> tokens;
    private final Set<String> revealed = new HashSet<>();
    private final Set<String> closed = new HashSet<>();
    private final Map<String, @Nullable Object> values;

    /**
     * Reveals the secrets of a document.
     *
     * @param tokens decrypts secrets by path and token
     */
    RevealedDocument(Map<String, @Nullable Object> document, BiFunction<String, String, Optional<String>> tokens) {
        this.tokens = tokens;
        this.values = map("", document);
    }

    Map<String, @Nullable Object> values() {
        return values;
    }

    /** Returns whether a value is a secret in plaintext. It is a string here, whatever its type in the application. */
    boolean isRevealed(String path) {
        return revealed.contains(path);
    }

    /** Returns whether a value is a secret that could not be decrypted, or a reference, and so cannot be validated. */
    boolean isClosed(String path) {
        return closed.contains(path);
    }

    private @Nullable Object value(String path, @Nullable Object value) {
        return switch (value) {
            case Map<?, ?> map -> map(path, map);
            case List<?> list -> {
                List<@Nullable Object> all = new ArrayList<>();
                for (int i = 0; i < list.size(); i++) {
                    all.add(value(path + "[" + i + "]", list.get(i)));
                }
                yield all;
            }
            case String text when text.startsWith(MARK) -> {
                revealed.add(path);
                yield text.substring(MARK.length());
            }
            case String text when text.startsWith(ENCRYPTED) -> {
                Optional<String> secret = tokens.apply(path, text);
                (secret.isPresent() ? revealed : closed).add(path);
                yield secret.orElse(text);
            }
            case String text when ReferenceMarker.begins(text) -> {
                closed.add(path);
                yield text;
            }
            case null, default -> value;
        };
    }

    private Map<String, @Nullable Object> map(String path, Map<?, ?> map) {
        Map<String, @Nullable Object> all = new LinkedHashMap<>();
        map.forEach((key, value) -> all.put(String.valueOf(key), value(join(path, String.valueOf(key)), value)));
        return all;
    }

    /** Returns the path of a key below another, as paths of properties are written. */
    static String join(String path, String key) {
        return path.isEmpty() ? key : key.startsWith("[") ? path + key : path + "." + key;
    }
}
