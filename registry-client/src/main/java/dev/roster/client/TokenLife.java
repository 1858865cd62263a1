package dev.roster.client;

import dev.roster.api.security.Token;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The lifetime of a token.
 *
 * @param createdAt when it was issued
 * @param expiresAt when it expires
 * @param renewableUntil when the last of its successors expires, null if there are none
 */
public record TokenLife(Instant createdAt, Instant expiresAt, @Nullable Instant renewableUntil) {

    /** Time enough for a team to get a new token and deploy it. */
    private static final Duration NOTICE = Duration.ofDays(14);

    /** Returns the lifetime of a token. */
    public static TokenLife of(Token token) {
        return new TokenLife(token.createdAt(), token.expiresAt(), token.renewableUntil());
    }

    /** Returns when its holder needs a new token from an admin, however often this one is renewed. */
    public Instant end() {
        return renewableUntil != null && renewableUntil.isAfter(expiresAt) ? renewableUntil : expiresAt;
    }

    /**
     * Returns whether {@link #end} is less than 14 days away. A token without renewal must also be in the last third of
     * its life.
     */
    public boolean endsSoon(Instant now) {
        return now.isAfter(end().minus(NOTICE)) && (renewableUntil != null || isInLastThird(now));
    }

    /** Tells whether a successor would end later than this token. */
    boolean isRenewable() {
        return end().isAfter(expiresAt);
    }

    /** Half of the life is left for further attempts, should Roster be away. */
    boolean isRenewalDue(Instant now) {
        return isRenewable() && !now.isBefore(createdAt.plus(length().dividedBy(2)));
    }

    boolean isInLastThird(Instant now) {
        return now.isAfter(expiresAt.minus(length().dividedBy(3)));
    }

    Duration length() {
        return Duration.between(createdAt, expiresAt);
    }
}
