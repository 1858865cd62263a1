package dev.roster.server.identity;

import com.nimbusds.jwt.JWTClaimsSet;
import dev.roster.server.security.Voucher;
import java.time.Instant;

/** Says for whom a token is that was found valid. */
public sealed interface Subject permits People, Workloads {

    /**
     * Returns them.
     *
     * @param provider name of the issuer
     * @param end until when the token is valid
     * @throws IllegalArgumentException if the claims do not say it, with what is missing
     */
    Voucher of(String provider, JWTClaimsSet claims, Instant end);
}
