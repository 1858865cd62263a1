package dev.roster.server.identity;

import dev.roster.server.identity.DirectoryConnection.Entry;
import java.time.Instant;
import java.util.List;

/**
 * Recognizes the accounts that an administrator has disabled. A lockout after wrong passwords does not count, because
 * anyone could cause one to end another user's sessions.
 */
final class DisabledAccounts {

    private static final String CONTROL = "userAccountControl";
    private static final String EXPIRES = "accountExpires";
    private static final String LOCKED_TIME = "pwdAccountLockedTime";
    private static final String LOCK = "nsAccountLock";

    /** The first two are Active Directory's, then OpenLDAP's password policy, then 389 Directory Server's. */
    static final List<String> ATTRIBUTES = List.of(CONTROL, EXPIRES, LOCKED_TIME, LOCK);

    private static final int ACCOUNTDISABLE = 2;
    private static final String LOCKED_FOR_EVER = "000001010000";
    private static final Instant FIRST_TICK = Instant.parse("1601-01-01T00:00:00Z");
    private static final long TICKS_PER_SECOND = 10_000_000;

    private DisabledAccounts() {}

    static boolean includes(Entry user, Instant now) {
        long expires = number(user, EXPIRES);
        return (number(user, CONTROL) & ACCOUNTDISABLE) != 0
                || (expires > 0 && FIRST_TICK.plusSeconds(expires / TICKS_PER_SECOND).isBefore(now))
                || user.first(LOCKED_TIME).filter(time -> time.startsWith(LOCKED_FOR_EVER)).isPresent()
                || user.first(LOCK).filter("true"::equalsIgnoreCase).isPresent();
    }

    private static long number(Entry user, String attribute) {
        try {
            return Long.parseLong(user.first(attribute).orElse("0"));
        } catch (NumberFormatException e) {
            return 0;
        }
    }
}
