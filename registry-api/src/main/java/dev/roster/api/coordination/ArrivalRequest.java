package dev.roster.api.coordination;

import org.jspecify.annotations.Nullable;

/**
 * Arrives at a barrier.
 *
 * @param session id of the session that the arrival belongs to; required
 * @param parties the number of parties, 1 to 1,000, with which a new barrier is created; must match that of an existing
 *     one; required
 */
public record ArrivalRequest(@Nullable String session, @Nullable Integer parties) {}
