package dev.roster.server.security;

import dev.roster.server.security.AccessException.ProviderAwayException;
import dev.roster.server.security.AccessException.UnauthenticatedException;
import java.util.Optional;

/** An external identity provider that validates the credentials of people or workloads. Thread-safe. */
public interface Provider {

    /** Returns a short description that may be shown to callers. */
    String describe();

    /**
     * Returns the identity for the credentials; empty if they are not from this provider.
     *
     * @throws UnauthenticatedException if they are from this provider but invalid
     * @throws ProviderAwayException if they may be valid but the provider is unreachable
     */
    Optional<ExternalIdentity> identify(Credentials credentials);

    /** Returns the identity if this member can decide without blocking. Empty does not mean invalid. */
    Optional<ExternalIdentity> known(Credentials credentials);
}
