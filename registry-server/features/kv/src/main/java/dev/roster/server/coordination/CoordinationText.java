package dev.roster.server.coordination;

import dev.roster.server.argument.InvalidArgumentException;
import java.nio.charset.StandardCharsets;

/** Length limits for free text from clients. */
final class CoordinationText {

    /**
     * Limit (Coordination): Characters of a claim's value.
     *
     * <p>Enough for an address or a small JSON object.
     */
    static final int MAX_VALUE_CHARACTERS = 4096;

    /** Limit (Coordination): Characters of the name of a session, as for locks and claims. */
    static final int MAX_NAME_CHARACTERS = 128;

    private CoordinationText() {}

    /** Rejects a text that is too long or cannot be stored with {@link InvalidArgumentException}. */
    static void check(String field, String text, int maxCharacters) {
        // Half of a surrogate pair cannot be stored.
        if (text.length() > maxCharacters || !StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
            throw new InvalidArgumentException(field, text,
                    "at most " + maxCharacters + " characters that can be written in UTF-8");
        }
    }
}
