package dev.roster.server.coordination;

import dev.roster.server.argument.InvalidArgumentException;
import java.util.regex.Pattern;

/** Validates the name prefix of a listing. */
final class NamePrefix {
    private static final Pattern FORM = Pattern.compile("[A-Za-z0-9.:_-]{0,128}");

    private NamePrefix() {}

    /**
     * Returns the prefix if it is valid.
     *
     * @throws InvalidArgumentException if none can begin with it
     */
    static String check(String prefix) {
        if (!FORM.matcher(prefix).matches()) {
            throw new InvalidArgumentException("prefix", prefix,
                    "at most 128 letters, digits, dots, colons, hyphens and underscores");
        }
        return prefix;
    }
}
