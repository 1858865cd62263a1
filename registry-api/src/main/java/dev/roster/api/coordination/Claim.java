package dev.roster.api.coordination;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A session's claim on a resource, either held or queued.
 *
 * @param claim name of the claim, chosen by its creator
 * @param session id of the session
 * @param sessionName the session's display name, possibly empty
 * @param owner name of the user
 * @param held whether it is held, and not waited for
 * @param position 0 if it is held, otherwise the place in the queue, from 1
 * @param fencingToken greater than that of all previous holders; null unless it is held
 * @param permits how many permits, 1 for locks and elections
 * @param value the value visible to other clients, possibly empty
 * @param since when the claim was created, by the clock of the member that received it
 * @param revision store revision that created the claim, or changed its value
 */
public record Claim(String claim, String session, String sessionName, String owner, boolean held, int position,
        @Nullable Long fencingToken, int permits, String value, Instant since, long revision) {}
