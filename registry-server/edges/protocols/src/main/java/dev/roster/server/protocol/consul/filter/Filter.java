package dev.roster.server.protocol.consul.filter;

import dev.roster.server.argument.InvalidArgumentException;
import java.lang.reflect.Type;
import java.util.function.Predicate;

/**
 * An expression such as {@code "v1" in Service.Tags and Service.Meta.zone != b}. Its selectors are checked against the
 * type when it is parsed, so a typo is reported even while there is nothing to filter. Immutable.
 */
public final class Filter<T> {
    /** Limit (Consul): Characters of a filter expression. */
    static final int MAX_CHARACTERS = 4096;

    /** Maximum steps per response, each about one character scanned: on the order of a second. */
    private static final long MAX_STEPS = 100_000_000;

    private final String text;
    private final Condition condition;

    private Filter(String text, Type type) {
        if (text.length() > MAX_CHARACTERS) {
            throw new InvalidArgumentException("filter", text.length() + " characters",
                    "at most " + MAX_CHARACTERS + " characters");
        }
        this.text = text;
        this.condition = text.isBlank() ? (_, _) -> true : new Parser(text, type).parse();
    }

    /**
     * Reads an expression; an empty one lets everything through.
     *
     * @param type a record of texts, numbers, booleans, lists, maps and other such records
     * @throws InvalidArgumentException if it is malformed or does not fit the type
     */
    public static <T> Filter<T> parse(String text, Class<T> type) {
        return new Filter<>(text, type);
    }

    /** Returns what Consul calls the component of a record: {@code serviceId} is {@code ServiceID}. */
    public static String fieldName(String component) {
        String name = Character.toUpperCase(component.charAt(0)) + component.substring(1);
        return name.endsWith("Id") ? name.substring(0, name.length() - 1) + 'D' : name;
    }

    /**
     * Returns the test for the entries of one response. It throws {@link InvalidArgumentException} once they have taken
     * too much work.
     */
    public Predicate<T> matcher() {
        Budget budget = new Budget(text);
        return entry -> condition.holds(entry, budget);
    }

    /** A part of an expression. */
    interface Condition {
        boolean holds(Object value, Budget budget);
    }

    /** The remaining work budget of one response. */
    static final class Budget {
        private final String expression;
        private long left = MAX_STEPS;

        private Budget(String expression) {
            this.expression = expression;
        }

        void spend(long steps) {
            left -= steps;
            if (left < 0) {
                throw new InvalidArgumentException("filter", expression,
                        "a simpler expression: this one takes too much work for so many entries");
            }
        }
    }
}
