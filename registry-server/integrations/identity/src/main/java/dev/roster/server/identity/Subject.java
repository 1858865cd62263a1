package dev.roster.server.identity;

import dev.roster.server.security.ExternalIdentity;

/** Maps the claims of a validated token to an identity. */
public sealed interface Subject permits UserTokens, WorkloadTokens {

    /**
     * Returns the identity.
     *
     * @param provider name of the issuer
     * @throws IllegalArgumentException if the claims do not identify one; the message says what is missing
     */
    ExternalIdentity of(String provider, SignedToken token);
}
