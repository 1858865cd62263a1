/**
 * Coordination over HTTP: sessions, and the locks, elections and semaphores that are claimed by them.
 *
 * <p>Exports nothing. Uses the feature's public API and {@code web}, never keys or leases.
 */
@NullMarked
package dev.roster.server.api.coordination;

import org.jspecify.annotations.NullMarked;
