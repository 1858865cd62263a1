package dev.roster.api.overview;

import java.time.Instant;

/**
 * A token that an application uses and that is about to expire; of several, the first to expire.
 *
 * @param application whose token it is
 * @param expiresAt when the application loses access; for a token that is being renewed, when renewal ends
 * @param lastUsedAt when it was last presented, to the hour if that was to another member
 */
public record ExpiringToken(String application, Instant expiresAt, Instant lastUsedAt) {}
