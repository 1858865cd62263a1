package dev.roster.server.identity;

import com.nimbusds.jwt.JWTClaimsSet;
import dev.roster.server.security.ExternalIdentity;
import java.time.Instant;

/** Says for whom a token is that was found valid. */
public sealed interface Subject permits UserTokens, WorkloadTokens {

    /**
     * Returns them.
     *
     * @param provider name of the issuer
     * @param end until when the token is valid
     * @throws IllegalArgumentException if the claims do not say it, with what is missing
     */
    ExternalIdentity of(String provider, JWTClaimsSet claims, Instant end);
}
