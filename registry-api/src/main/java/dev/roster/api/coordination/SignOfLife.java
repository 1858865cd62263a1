package dev.roster.api.coordination;

import java.time.Duration;
/**
 * When the leader has last heard of a session.
 *
 * @param session id of the session
 * @param ttl how long it lives without being kept alive
 * @param silentFor for how long it was not kept alive, at most {@code ttl}; a new leader counts from its election
 */
public record SignOfLife(String session, Duration ttl, Duration silentFor) {}
