package dev.roster.server.agent.cache;

import java.time.Instant;

/**
 * What the servers have said of a token.
 *
 * @param rights a digest of its rights; 0 while they are not known
 * @param endMillis when it ends, since 1970
 */
public record TokenInfo(long rights, long endMillis) {
    /** Of a token that the servers have not been asked about. */
    public static final TokenInfo UNKNOWN = new TokenInfo(0, Long.MAX_VALUE);

    boolean haveEnded(Instant now) {
        return now.toEpochMilli() >= endMillis;
    }
}
