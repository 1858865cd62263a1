package dev.roster.api.coordination;

import java.time.Instant;

/**
 * A party that has arrived at a barrier.
 *
 * @param arrival name of the arrival, chosen by its creator
 * @param session id of the session
 * @param sessionName the session's display name, possibly empty
 * @param owner name of the user
 * @param since when it arrived, by the clock of the member that received it
 * @param revision store revision that created it
 */
public record BarrierArrival(String arrival, String session, String sessionName, String owner, Instant since,
        long revision) {}
