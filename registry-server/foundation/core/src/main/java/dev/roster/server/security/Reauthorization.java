package dev.roster.server.security;

import dev.roster.server.security.AccessException.UnauthenticatedException;
import dev.roster.server.store.KeyRange;
import java.time.Duration;
import java.util.List;

/**
 * Re-checks the access of long-running calls. Instead of polling, a stream watches the {@linkplain #ranges keys} on
 * which its caller's access depends, together with its data, and {@linkplain #present re-checks} when one changes.
 * Thread-safe.
 */
public interface Reauthorization {

    /** Returns the store keys on which the caller's access depends, possibly none. */
    List<KeyRange> ranges(Caller caller);

    /** Caps a duration at the remaining lifetime of the caller's token; never negative. */
    Duration bound(Caller caller, Duration time);

    /**
     * Returns the caller with its current role and rights.
     *
     * @throws UnauthenticatedException if the token was revoked or has expired, the user was deleted, or the password
     *     was changed
     */
    Caller present(Caller caller);

    /**
     * Returns the caller for a deferred action.
     *
     * @param name of the user or application
     * @param address a label to use in place of an address
     * @return the caller with its current rights; none if it no longer exists
     */
    Caller named(String name, String address);

    /** Returns whether a caller still has all the rights that it had when it authenticated. */
    default boolean holds(Caller caller) {
        try {
            return present(caller).mayDoAllOf(caller);
        } catch (UnauthenticatedException e) {
            return false;
        }
    }

    /**
     * Requires that a caller has lost no rights since it authenticated.
     *
     * @throws UnauthenticatedException as {@link #present} does, and if the caller has lost a right; it may retry
     */
    default void check(Caller caller) {
        if (!present(caller).mayDoAllOf(caller)) {
            throw new UnauthenticatedException("The caller's permissions were reduced: send the request again");
        }
    }

    /** Returns the implementation for disabled security, where access never ends. */
    static Reauthorization open() {
        return new Reauthorization() {
            @Override
            public List<KeyRange> ranges(Caller caller) {
                return List.of();
            }

            @Override
            public Duration bound(Caller caller, Duration time) {
                return time;
            }

            @Override
            public Caller present(Caller caller) {
                return caller;
            }

            @Override
            public Caller named(String name, String address) {
                return new Caller(name, Role.ADMIN, Caller.Means.NONE, address, null);
            }
        };
    }
}
