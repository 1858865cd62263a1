package dev.roster.server.security;

import dev.roster.server.argument.InvalidArgumentException;

/**
 * Public id of a token, by which it is listed and revoked. It reveals nothing about the secret.
 *
 * @param value 16 lower-case hexadecimal digits
 */
public record TokenId(String value) {
    private static final int DIGITS = 16;

    /** Rejects any other form with {@link InvalidArgumentException}, field {@code id}. */
    public TokenId {
        if (!isValid(value)) {
            throw new InvalidArgumentException("id", value, "16 lower-case hexadecimal digits");
        }
    }

    /** Runs for every request with a token, so it uses no regular expression. */
    private static boolean isValid(String text) {
        boolean valid = text.length() == DIGITS;
        for (int i = 0; valid && i < DIGITS; i++) {
            char c = text.charAt(i);
            valid = (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f');
        }
        return valid;
    }

    @Override
    public String toString() {
        return value;
    }
}
