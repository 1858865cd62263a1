/**
 * The stream of changes over HTTP: {@code POST /api/v1/watch}, with server-sent events as the response.
 *
 * <p>Exports {@link dev.roster.server.api.watch.WatchLimits} to the composition root. An idle stream holds no thread. A
 * slow reader is disconnected when its bounded queue is full, so that it cannot harm others, and catches up by
 * resuming. Must not depend on the store, or on how services and items are stored.
 */
@NullMarked
package dev.roster.server.api.watch;

import org.jspecify.annotations.NullMarked;
