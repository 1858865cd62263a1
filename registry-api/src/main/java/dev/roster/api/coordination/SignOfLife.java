package dev.roster.api.coordination;

import java.time.Duration;
/**
 * The last heartbeat that the leader received for a session.
 *
 * @param session id of the session
 * @param ttl how long it lives without being kept alive
 * @param silentFor the time since the last heartbeat, at most {@code ttl}; a new leader counts from its election
 */
public record SignOfLife(String session, Duration ttl, Duration silentFor) {}
