package dev.roster.server.store.raft;

import dev.roster.server.store.StoreException.InvalidCommandException;
import java.time.Duration;

/**
 * Thresholds for self-preservation, as in Eureka: expiry is suspended when so many leases expire at once that a network
 * failure is likelier than failed clients.
 *
 * @param threshold the share of all leases that may expire within the window, above 0 and at most 1
 * @param minimum with fewer expiries within the window, their share does not matter; 1 or more
 * @param window the period over which expiries are counted
 * @param maxHold how long expiry is suspended at most
 */
public record HoldBackRules(boolean enabled, double threshold, int minimum, Duration window, Duration maxHold) {

    /** 15 % of all leases, and at least a hundred, within ten seconds; for ten minutes at most. The manual gives the reasons. */
    public static final HoldBackRules DEFAULT = new HoldBackRules(true, 0.15, 100, Duration.ofSeconds(10),
            Duration.ofMinutes(10));

    public HoldBackRules {
        if (!(threshold > 0 && threshold <= 1)) {
            throw new InvalidCommandException("threshold", threshold, "above 0 and at most 1");
        }
        if (minimum < 1) {
            throw new InvalidCommandException("minimum", minimum, "1 or more");
        }
        checkPositive("window", window);
        checkPositive("maxHold", maxHold);
    }

    private static void checkPositive(String field, Duration given) {
        if (!given.isPositive()) {
            throw new InvalidCommandException(field, given, "more than 0");
        }
    }

    /** Returns whether the number of expired leases exceeds the thresholds. */
    public boolean areUnusual(int lapsed, int of) {
        return enabled && lapsed >= minimum && lapsed > threshold * of;
    }
}
