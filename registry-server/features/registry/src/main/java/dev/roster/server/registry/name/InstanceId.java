package dev.roster.server.registry.name;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NameForm;

/**
 * Identifies an instance within its service. The instance chooses it and may reuse it after a restart.
 *
 * @param value 1 to 128 letters, digits, dots, colons, hyphens and underscores, beginning and ending with a letter or a
 *     digit, so that {@code host:port} will do
 */
public record InstanceId(String value) implements Comparable<InstanceId> {
    static final NameForm FORM = NameForm.of(".:_-", 128);

    /** Rejects any other form with {@link InvalidArgumentException}, field {@code id}. */
    public InstanceId {
        if (!FORM.accepts(value)) {
            throw new InvalidArgumentException("id", value,
                    "1 to 128 letters, digits, dots, colons, hyphens and underscores,"
                            + " beginning and ending with a letter or a digit");
        }
    }

    /** Returns whether an instance can have this id. */
    public static boolean isValid(String value) {
        return FORM.accepts(value);
    }

    /** Compares character by character, which is the order of the keys. */
    @Override
    public int compareTo(InstanceId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
