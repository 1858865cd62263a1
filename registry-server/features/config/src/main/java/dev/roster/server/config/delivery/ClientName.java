package dev.roster.server.config.delivery;

import dev.roster.server.argument.InvalidArgumentException;
import java.util.regex.Pattern;

/**
 * Identifies a running application, in the path of its reports: its instance id, or application:host:port.
 *
 * @param value 1 to 128 letters, digits, dots, colons, hyphens and underscores, beginning and ending with a letter or a
 *     digit
 */
public record ClientName(String value) implements Comparable<ClientName> {
    private static final Pattern FORM = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9.:_-]{0,126}[A-Za-z0-9])?");

    /** Rejects an invalid name with {@link InvalidArgumentException}, field {@code client}. */
    public ClientName {
        check("client", value);
    }

    /** Checks a client's name or its id in the registry, which have the same form. */
    static void check(String field, String value) {
        if (!FORM.matcher(value).matches()) {
            throw new InvalidArgumentException(field, value, "1 to 128 letters, digits, dots, colons, hyphens and"
                    + " underscores, beginning and ending with a letter or a digit");
        }
    }

    @Override
    public int compareTo(ClientName other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
