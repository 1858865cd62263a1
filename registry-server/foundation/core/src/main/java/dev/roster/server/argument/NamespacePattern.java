package dev.roster.server.argument;

import java.util.regex.Pattern;

/**
 * The namespaces whose names begin alike.
 *
 * @param value a prefix of at least one character, followed by {@code *}
 */
public record NamespacePattern(String value) implements NamespaceSelector {
    private static final Pattern FORM = Pattern.compile("[a-z0-9][a-z0-9-]{0,61}\\*");

    /** Rejects any other form with {@link InvalidArgumentException}, field {@code namespace}. */
    public NamespacePattern {
        if (!isValid(value)) {
            throw new InvalidArgumentException("namespace", value,
                    "a name, or the beginning of a name followed by *, such as pr-*");
        }
    }

    public static boolean isValid(String text) {
        return FORM.matcher(text).matches();
    }

    public String prefix() {
        return value.substring(0, value.length() - 1);
    }

    @Override
    public boolean covers(NamespaceSelector other) {
        return other.value().startsWith(prefix());
    }

    @Override
    public String toString() {
        return value;
    }
}
