package dev.roster.server.identity;

import com.nimbusds.jwt.JWTClaimsSet;
import dev.roster.server.security.ExternalIdentity;
import dev.roster.server.security.ExternalIdentity.Person;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Maps the tokens of users.
 *
 * @param nameClaim the claim with their name
 * @param groupsClaim the claim with the groups that they are in
 * @param groups maps these to Roster groups
 */
public record UserTokens(String nameClaim, String groupsClaim, GroupNames groups) implements Subject {

    /** Rejects the ID tokens of browser logins, because the redirect for logout exposes them to the browser. */
    @Override
    public ExternalIdentity of(String provider, JWTClaimsSet claims, Instant end) {
        if (claims.getClaim("nonce") != null && claims.getClaim("scope") == null && claims.getClaim("scp") == null) {
            throw new IllegalArgumentException("it tells a program who has signed in there; send the access token");
        }
        if (!(claims.getClaim(nameClaim) instanceof String name)) {
            throw new IllegalArgumentException("it has no claim " + nameClaim + " with a name");
        }
        return new Person(provider, name, groups.translate(texts(claims.getClaim(groupsClaim))), end);
    }

    /** Some providers send a string if there is only one group. */
    private static List<String> texts(@Nullable Object claim) {
        return switch (claim) {
            case String one -> List.of(one);
            case List<?> several ->
                several.stream().filter(String.class::isInstance).map(String.class::cast).toList();
            case null, default -> List.of();
        };
    }
}
