package dev.roster.server.registry.name;

import dev.roster.server.argument.InvalidArgumentException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Limits on free-form text in instances, services and overrides. */
public final class FreeText {

    /**
     * Limit (Service discovery): Metadata entries of an instance or service.
     *
     * <p>With the longest values, some 64 KiB.
     */
    public static final int MAX_ENTRIES = 64;

    /**
     * Limit (Service discovery): Characters of a zone, cluster, version, tag or metadata name.
     *
     * <p>Of an entry, a zone, a cluster, a tag, a version.
     */
    static final int MAX_NAME_CHARACTERS = 63;

    /** Limit (Service discovery): Characters of a metadata value. */
    public static final int MAX_VALUE_CHARACTERS = 1024;

    private static final String NAME_FORM = "1 to " + MAX_NAME_CHARACTERS
            + " characters, not blank, without control characters";

    private FreeText() {}

    /** Rejects an invalid name with {@link InvalidArgumentException}; null is allowed. */
    public static void checkName(String field, @Nullable String text) {
        if (text != null && !isName(text)) {
            throw new InvalidArgumentException(field, text, NAME_FORM);
        }
    }

    /** Rejects a text that is too long or cannot be stored with {@link InvalidArgumentException}; null is fine. */
    public static void checkText(String field, @Nullable String text, int maxCharacters) {
        if (text != null && (text.length() > maxCharacters || !isUnicode(text))) {
            throw new InvalidArgumentException(field, text,
                    "at most " + maxCharacters + " characters that can be written in UTF-8");
        }
    }

    /** Rejects metadata that is out of bounds with {@link InvalidArgumentException}, which names the entry. */
    public static void checkMetadata(Map<String, String> metadata) {
        if (metadata.size() > MAX_ENTRIES) {
            throw new InvalidArgumentException("metadata", metadata.size() + " entries",
                    "at most " + MAX_ENTRIES + " entries");
        }
        metadata.forEach((name, value) -> {
            if (!isName(name)) {
                throw new InvalidArgumentException("metadata", name, "names of " + NAME_FORM);
            }
            checkText("metadata." + name, value, MAX_VALUE_CHARACTERS);
        });
    }

    public static boolean isName(String text) {
        return !text.isBlank() && text.length() <= MAX_NAME_CHARACTERS
                && text.chars().noneMatch(Character::isISOControl) && isUnicode(text);
    }

    /** Half of a surrogate pair cannot be stored. */
    private static boolean isUnicode(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                return StandardCharsets.UTF_8.newEncoder().canEncode(text);
            }
        }
        return true;
    }
}
