package dev.roster.server.identity;

import com.nimbusds.jwt.JWTClaimsSet;
import dev.roster.server.security.ExternalIdentity;
import java.time.Instant;

/** Maps the claims of a validated token to an identity. */
public sealed interface Subject permits UserTokens, WorkloadTokens {

    /**
     * Returns the identity.
     *
     * @param provider name of the issuer
     * @param end until when the token is valid
     * @throws IllegalArgumentException if the claims do not identify one; the message says what is missing
     */
    ExternalIdentity of(String provider, JWTClaimsSet claims, Instant end);
}
