package dev.roster.api.coordination;

import org.jspecify.annotations.Nullable;

/**
 * Requests a lock or the leadership of an election.
 *
 * @param session id of the session that is to hold it; required
 * @param queue whether to queue if another client holds it; null means true
 * @param value the value visible to other clients, for an elected leader usually its address: at most 4,096 characters;
 *     null means none
 */
public record ClaimRequest(@Nullable String session, @Nullable Boolean queue, @Nullable String value) {}
