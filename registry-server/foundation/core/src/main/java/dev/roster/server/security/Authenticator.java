package dev.roster.server.security;

import dev.roster.server.security.AccessException.TooManyAttemptsException;
import dev.roster.server.security.AccessException.UnauthenticatedException;
import dev.roster.server.security.AccessException.UndecidedException;
import java.util.Optional;

/** Authenticates callers. Thread-safe; a password check takes about 0.1 s of CPU time. */
public interface Authenticator {

    /**
     * Returns the caller that the credentials stand for.
     *
     * @param address IP address that the request came from
     * @throws UnauthenticatedException if they are invalid
     * @throws UndecidedException if this member cannot check them right now
     * @throws TooManyAttemptsException if login rate limiting rejected the attempt
     */
    Caller authenticate(Credentials credentials, String address);

    /**
     * Returns the caller if this member can decide without blocking. Empty does not mean invalid.
     *
     * @param address IP address that the request came from
     */
    Optional<Caller> known(Credentials credentials, String address);

    /** Returns the caller for a request without credentials; empty if credentials are required. */
    Optional<Caller> withoutCredentials(String address);

    /** Returns the authenticator for disabled security, which treats every caller as an admin. */
    static Authenticator open() {
        return new OpenAuthenticator();
    }

    /** Treats every caller as an admin. */
    final class OpenAuthenticator implements Authenticator {
        @Override
        public Caller authenticate(Credentials credentials, String address) {
            return anybody(address);
        }

        @Override
        public Optional<Caller> known(Credentials credentials, String address) {
            return Optional.of(anybody(address));
        }

        private static Caller anybody(String address) {
            return new Caller(Caller.ANONYMOUS, Role.ADMIN, Caller.Means.NONE, address, null, SecretsRight.EVERYWHERE);
        }

        @Override
        public Optional<Caller> withoutCredentials(String address) {
            return Optional.of(anybody(address));
        }
    }
}
