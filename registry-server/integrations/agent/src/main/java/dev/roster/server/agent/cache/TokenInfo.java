package dev.roster.server.agent.cache;

import java.time.Instant;

/**
 * What the servers reported about a token.
 *
 * @param rights a digest of its rights; 0 while they are not known
 * @param endMillis its expiry, in epoch milliseconds
 */
public record TokenInfo(long rights, long endMillis) {
    /** For a token that has not been checked yet. */
    public static final TokenInfo UNKNOWN = new TokenInfo(0, Long.MAX_VALUE);

    boolean haveEnded(Instant now) {
        return now.toEpochMilli() >= endMillis;
    }
}
