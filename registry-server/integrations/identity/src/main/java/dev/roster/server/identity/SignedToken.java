package dev.roster.server.identity;

import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jwt.JWTClaimsSet;
import java.time.Instant;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A token whose signature, issuer, audience and expiry are valid.
 *
 * @param header its header
 * @param claims its claims
 * @param pairedAccessToken the unchecked text that followed it in the bearer token, null if it came alone
 */
public record SignedToken(JWSHeader header, JWTClaimsSet claims, @Nullable String pairedAccessToken) {

    /** The two forms of the type of access tokens by RFC 9068. */
    static final JOSEObjectType ACCESS_TOKEN = new JOSEObjectType("at+jwt");
    static final JOSEObjectType ACCESS_TOKEN_IN_FULL = new JOSEObjectType("application/at+jwt");

    Instant end() {
        return claims.getExpirationTime().toInstant();
    }

    /**
     * Returns whether it shows that it is an access token. Nothing marks all identity tokens: after a refresh, those of
     * Entra ID and Auth0 have neither a nonce nor a hash.
     *
     * @param ownClaim a further claim that only this provider's access tokens have
     */
    boolean isAccessToken(@Nullable String ownClaim) {
        // Keycloak names the type in a claim.
        Object type = claims.getClaim("typ");
        if ("ID".equals(type) || has("at_hash", "c_hash")) {
            return false;
        }
        if (ACCESS_TOKEN.equals(header.getType()) || ACCESS_TOKEN_IN_FULL.equals(header.getType())
                || "Bearer".equals(type) || has("scope", "scp")) {
            return true;
        }
        // Tokens of programs may have no scope. Entra ID's say how the client has authenticated.
        return !has("nonce")
                && (has("azpacr", "appidacr") || isForAnotherParty() || (ownClaim != null && has(ownClaim)));
    }

    /** The audience of an identity token includes its client, except at Google, where the client chooses it. */
    private boolean isForAnotherParty() {
        return !isFromGoogle() && Stream.of("azp", "client_id").map(claims::getClaim)
                .anyMatch(client -> client instanceof String id && !claims.getAudience().contains(id));
    }

    boolean isFromGoogle() {
        return "https://accounts.google.com".equals(claims.getIssuer());
    }

    private boolean has(String... names) {
        return Stream.of(names).anyMatch(name -> claims.getClaim(name) != null);
    }

    @Override
    public String toString() {
        return "SignedToken[***]";
    }
}
