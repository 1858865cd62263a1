package dev.roster.server.argument;

import org.jspecify.annotations.Nullable;

/** An argument is invalid. Carries the argument's name, the given value and the expected form. */
public final class InvalidArgumentException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String field;
    private final @Nullable String value;
    private final String expected;

    /**
     * Creates the exception.
     *
     * @param field name of the argument, as callers know it
     * @param value what was given; null when it was absent or is secret
     * @param expected what would be accepted, with range and unit
     */
    public InvalidArgumentException(String field, @Nullable Object value, String expected) {
        super(field + " is " + (value == null ? "missing or not valid" : "not valid") + ", expected " + expected);
        this.field = field;
        this.value = value == null ? null : value.toString();
        this.expected = expected;
    }

    /** Returns the name of the argument. */
    public String field() {
        return field;
    }

    /** Returns what was given, null when it was absent or is secret. */
    public @Nullable String value() {
        return value;
    }

    /** Returns what would be accepted. */
    public String expected() {
        return expected;
    }

    /** Rejects a number outside an inclusive range. */
    public static void checkRange(String field, int value, int least, int most) {
        if (value < least || value > most) {
            throw new InvalidArgumentException(field, value, least + " to " + most);
        }
    }
}
