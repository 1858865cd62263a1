package dev.roster.server.security;

import dev.roster.server.security.AccessException.TooManyAttemptsException;
import java.net.InetAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * Login rate limiting. Failures count per user and address, and per address, so an attacker at one address never locks
 * out a user at another. If many addresses try one user, each gets fewer free attempts. Thread-safe.
 */
final class LoginThrottle {

    /** Failures per minute for a user at one address. At this rate, guessing outlasts a good password. */
    static final int FAILURES_PER_USER = 10;

    /** Failures per minute from one address; higher, since many users may share an address. */
    static final int FAILURES_PER_ADDRESS = 50;

    /** Failures per minute for a user across all addresses that indicate an attack: more than one address can cause. */
    static final int FAILURES_OF_AN_ATTACK = 30;

    /** Free failures for a user at each address during an attack. */
    static final int FAILURES_UNDER_ATTACK = 3;

    /** The IPv6 prefix assigned to one customer, who can choose the rest (RFC 6177, RFC 4291). */
    private static final int IPV6_NETWORK_BYTES = 8;

    private final FailedLogins byUser;
    private final FailedLogins byPair;
    private final FailedLogins byAddress;

    LoginThrottle(InstantSource clock) {
        this.byUser = new FailedLogins(FAILURES_OF_AN_ATTACK, clock);
        this.byPair = new FailedLogins(FAILURES_PER_USER, clock);
        this.byAddress = new FailedLogins(FAILURES_PER_ADDRESS, clock);
    }

    /**
     * A login attempt.
     *
     * @param user the normalized user name
     * @param network the address; for IPv6, its /64 prefix
     */
    record Attempt(String user, String network) {
        static Attempt of(Credentials.Password credentials, String address) {
            // Invalid names share one entry: they can be long, and there is no account to protect.
            return new Attempt(OriginalName.resolve(credentials.user()).map(UserName::value).orElse("?"),
                    LoginThrottle.network(address));
        }

        private String pair() {
            return user + " " + network;
        }
    }

    /** Returns whether an attempt needs a turn. */
    boolean isSlow(Attempt attempt) {
        return byPair.areMany(attempt.pair(), free(attempt)) || byAddress.areMany(attempt.network());
    }

    /**
     * Returns how long an attempt waits for its turn, zero if it needs none.
     *
     * @throws TooManyAttemptsException if that is too long
     */
    Duration await(Attempt attempt) {
        Duration forUser = byPair.await(attempt.pair(), free(attempt));
        Duration forAddress = byAddress.await(attempt.network(), FAILURES_PER_ADDRESS);
        return forUser.compareTo(forAddress) > 0 ? forUser : forAddress;
    }

    private int free(Attempt attempt) {
        return byUser.areMany(attempt.user()) ? FAILURES_UNDER_ATTACK : FAILURES_PER_USER;
    }

    void failed(Attempt attempt) {
        byUser.failed(attempt.user());
        byPair.failed(attempt.pair());
        byAddress.failed(attempt.network());
    }

    void succeeded(Attempt attempt) {
        byPair.succeeded(attempt.pair());
    }

    static String network(String address) {
        try {
            byte[] bytes = InetAddress.ofLiteral(address).getAddress();
            return bytes.length <= IPV6_NETWORK_BYTES
                    ? address
                    : HexFormat.of().formatHex(Arrays.copyOf(bytes, IPV6_NETWORK_BYTES));
        } catch (IllegalArgumentException e) {
            return address;
        }
    }
}
