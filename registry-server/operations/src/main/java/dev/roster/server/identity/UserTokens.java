package dev.roster.server.identity;

import dev.roster.server.security.ExternalIdentity;
import dev.roster.server.security.ExternalIdentity.Person;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Maps the tokens of users. An identity token alone is rejected, because the sign-out URL exposes it to the browser.
 *
 * @param nameClaim the claim with their name
 * @param groupsClaims the claims with the groups that they are in
 * @param groups maps these to Roster groups
 * @param accessTokenClaim a claim that only the provider's access tokens have, null if the usual ones suffice
 * @param pairs validates opaque access tokens, null to reject them
 */
public record UserTokens(String nameClaim, List<String> groupsClaims, GroupNames groups,
        @Nullable String accessTokenClaim, @Nullable TokenPairs pairs) implements Subject {

    public UserTokens {
        groupsClaims = List.copyOf(groupsClaims);
    }

    @Override
    public ExternalIdentity of(String provider, SignedToken token) {
        String opaque = token.pairedAccessToken();
        if (opaque == null) {
            if (!token.isAccessToken(accessTokenClaim)) {
                throw new IllegalArgumentException(
                        "it is an identity token, or cannot be distinguished from one; send an"
                                + " access token with a scope (docs/operating/single-sign-on.md)");
            }
            return person(provider, token.claims().getClaims(), token.end());
        }
        if (pairs == null) {
            throw new IllegalArgumentException("it is a pair of identity token and access token, and"
                    + " roster.security.oidc.opaque-access-tokens is false");
        }
        Person person = person(provider, pairs.claims(token, opaque), token.end());
        // A public provider issues such tokens to every account in the world.
        if (person.groups().isEmpty()) {
            throw new IllegalArgumentException(person.name() + " has no group in the claims " + groupsClaims
                    + " that counts in Roster; see roster.security.oidc.groups");
        }
        return person;
    }

    private Person person(String provider, Map<String, Object> claims, Instant end) {
        if (!(claims.get(nameClaim) instanceof String name)) {
            throw new IllegalArgumentException("it has no claim " + nameClaim + " with a name"
                    + (nameClaim.equals("email") ? ", or the address is not verified" : ""));
        }
        List<String> theirs = groupsClaims.stream().flatMap(claim -> texts(claims.get(claim)).stream()).toList();
        return new Person(provider, name, groups.translate(theirs), end);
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
