package dev.roster.api.deletion;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * A recently used token that a deletion would revoke or deprive of its use.
 *
 * @param id its public id
 * @param owner the user, or the application as {@code namespace:application}
 * @param lastUsed when it was last presented, to the hour
 */
public record DependentToken(String id, String owner, Instant lastUsed) {
    /** Returns it in one English phrase. */
    public String describe() {
        return id + " of " + owner + " (used " + lastUsed.truncatedTo(ChronoUnit.SECONDS) + ")";
    }
}
