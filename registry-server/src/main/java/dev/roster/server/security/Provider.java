package dev.roster.server.security;

import dev.roster.server.security.AccessException.ProviderAwayException;
import dev.roster.server.security.AccessException.UnauthenticatedException;
import java.util.Optional;

/** Somebody else who knows people or programs, and can tell what they show. May be used by any thread. */
public interface Provider {

    /** Says who it is, in a few words that callers may read. */
    String describe();

    /**
     * Returns whom the credentials stand for; empty if they are not from this provider.
     *
     * @throws UnauthenticatedException if they are, and not valid
     * @throws ProviderAwayException if they may be valid, and the provider cannot be asked now
     */
    Optional<ExternalIdentity> identify(Credentials credentials);

    /** Returns whom the credentials stand for, if this member can tell at once. Empty says nothing about them. */
    Optional<ExternalIdentity> known(Credentials credentials);
}
