package dev.roster.server.security;

import dev.roster.server.security.AccessException.TooManyAttemptsException;
import java.net.InetAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * How fast passwords may be tried. What somebody does at one address never keeps a user at another one out: failures count for a
 * user at an address, and for an address. Where many addresses try one user, each of them has fewer free attempts. May be used by any
 * thread.
 */
final class LoginThrottle {

    /** Failures for a user at an address, a minute: ten guesses a minute take a good password's lifetime and more. */
    static final int FAILURES_PER_USER = 10;

    /** Failures from an address, a minute; more than for a user, since many may share one address. */
    static final int FAILURES_PER_ADDRESS = 50;

    /** Failures for a user at all addresses, a minute, from which on there is an attack: more than one address can make. */
    static final int FAILURES_OF_AN_ATTACK = 30;

    /** Free failures for a user at each address during an attack. */
    static final int FAILURES_UNDER_ATTACK = 3;

    /** The part of an IPv6 address that is given to one customer; the rest they choose (RFC 6177, RFC 4291). */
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
     * Somebody who tries to sign in.
     *
     * @param user name, in a form that users can have
     * @param network the address, of IPv6 the first half
     */
    record Attempt(String user, String network) {
        static Attempt of(Credentials.Password credentials, String address) {
            // Names that no user can have count as one: they can be long, and there is nobody to protect.
            return new Attempt(UserName.isValid(credentials.user()) ? credentials.user() : "?",
                    LoginThrottle.network(address));
        }

        private String pair() {
            return user + " " + network;
        }
    }

    /** Tells whether an attempt needs a turn. */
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
