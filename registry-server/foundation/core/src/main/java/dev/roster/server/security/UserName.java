package dev.roster.server.security;

import dev.roster.server.argument.InvalidArgumentException;

/**
 * Name of a user.
 *
 * @param value 1 to 63 characters of {@code [a-z0-9._-]}, beginning with a letter or a digit
 */
public record UserName(String value) implements Comparable<UserName> {
    private static final int MAX_LENGTH = 63;

    /** Rejects any other form with {@link InvalidArgumentException}, field {@code name}. */
    public UserName {
        if (!isValid(value)) {
            throw new InvalidArgumentException("name", value,
                    "1 to 63 lower-case letters, digits, dots, hyphens and underscores, beginning with a letter or a digit");
        }
    }

    /** Returns whether a text could be a user name. Unlike in a {@code NameForm}, it may end with punctuation. */
    public static boolean isValid(String text) {
        boolean valid = !text.isEmpty() && text.length() <= MAX_LENGTH;
        for (int i = 0; valid && i < text.length(); i++) {
            char c = text.charAt(i);
            valid = (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || (i > 0 && "._-".indexOf(c) >= 0);
        }
        return valid;
    }

    @Override
    public int compareTo(UserName other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
