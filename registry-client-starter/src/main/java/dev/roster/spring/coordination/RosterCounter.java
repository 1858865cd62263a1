package dev.roster.spring.coordination;

import dev.roster.client.CoordinationOperations;
import java.util.OptionalLong;

/**
 * A 64-bit counter that all applications share; initially 0. Every method calls the server and throws a
 * {@link dev.roster.client.RosterException} on failure. Created by {@link Coordination#counter}; thread-safe.
 */
public final class RosterCounter {
    private final CoordinationOperations operations;
    private final String name;

    RosterCounter(CoordinationOperations operations, String name) {
        this.operations = operations;
        this.name = name;
    }

    /** Returns the current value. */
    public long get() {
        return operations.counter(name).value();
    }

    /**
     * Adds to the counter.
     *
     * @return the sum
     * @throws dev.roster.client.RosterRejectedException with {@code conflict} if the sum does not fit into 64 bits
     * @throws dev.roster.client.RosterOutcomeUnknownException if it may or may not have been added
     */
    public long addAndGet(long delta) {
        return operations.addToCounter(name, delta).value();
    }

    /** Adds 1. */
    public long incrementAndGet() {
        return addAndGet(1);
    }

    /** Sets the value unconditionally. */
    public void set(long value) {
        operations.setCounter(name, value);
    }

    /**
     * Sets the counter if it has the expected value.
     *
     * @return empty if it was set, otherwise its current value
     */
    public OptionalLong compareAndSet(long expected, long value) {
        return operations.compareAndSetCounter(name, expected, value);
    }
}
