package dev.roster.server.config;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NameForm;

/**
 * Name of a configuration item within its namespace, such as {@code orders} or {@code orders-production}. Upper and
 * lower case are different.
 *
 * @param value 1 to 128 letters, digits, dots, hyphens and underscores, beginning and ending with a letter or a digit
 */
public record ItemName(String value) implements Comparable<ItemName> {
    private static final NameForm FORM = NameForm.of("._-", 128);

    /** Rejects an invalid name with {@link InvalidArgumentException}, field {@code item}. */
    public ItemName {
        if (!FORM.accepts(value)) {
            throw new InvalidArgumentException("item", value, "1 to 128 letters, digits, dots, hyphens and underscores,"
                    + " beginning and ending with a letter or a digit");
        }
    }

    public static boolean isValid(String text) {
        return FORM.accepts(text);
    }

    /** Compares character by character, which is the order of the keys. */
    @Override
    public int compareTo(ItemName other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
