package dev.roster.api.security;

import java.time.Instant;

/**
 * A console session, as admins see it.
 *
 * @param id identifies the session, and is no credential
 * @param user who signed in
 * @param openedAt the time of the sign-in
 * @param usedAt the last request; it may be behind by a tenth of the idle timeout
 */
public record ConsoleSessionInfo(String id, String user, Instant openedAt, Instant usedAt) {}
