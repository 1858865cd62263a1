package dev.roster.server.coordination;

import dev.roster.server.argument.InvalidArgumentException;

/**
 * Identifies an arrival at a barrier. The client chooses it, randomly or otherwise uniquely, so that retries are
 * idempotent.
 *
 * @param value 1 to 128 letters, digits, dots, colons, hyphens and underscores, beginning and ending with a letter or a
 *     digit
 */
public record ArrivalId(String value) {

    /** Rejects an invalid id with {@link InvalidArgumentException}, field {@code arrival}. */
    public ArrivalId {
        if (!ObjectName.FORM.matcher(value).matches()) {
            throw new InvalidArgumentException("arrival", value, ObjectName.EXPECTED);
        }
    }

    @Override
    public String toString() {
        return value;
    }
}
