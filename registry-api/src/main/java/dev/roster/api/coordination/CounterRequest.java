package dev.roster.api.coordination;

import org.jspecify.annotations.Nullable;

/**
 * Sets a counter.
 *
 * @param value its new value; required
 * @param expected the value that it must have for the update to succeed; null means any
 */
public record CounterRequest(@Nullable Long value, @Nullable Long expected) {}
