/**
 * Carries the lane of a request through the application. Settings are {@code roster.lanes.*}.
 *
 * <p>The mark is taken out of the W3C baggage header before a tracer reads it, because a tracer sends baggage to every
 * host. Micrometer Context Propagation carries it across threads, and only load-balanced calls get it back.
 */
@NullMarked
package dev.roster.spring.lane;

import org.jspecify.annotations.NullMarked;
