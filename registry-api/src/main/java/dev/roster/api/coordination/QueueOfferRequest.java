package dev.roster.api.coordination;

import org.jspecify.annotations.Nullable;

/**
 * Puts an item at the end of a queue.
 *
 * @param value the item: at most 65,536 characters; required
 * @param capacity the capacity with which a new queue is created, 1 to 10,000; null means 1,000. An existing queue
 *     keeps its capacity
 */
public record QueueOfferRequest(@Nullable String value, @Nullable Integer capacity) {}
