package dev.roster.server.identity;

import dev.roster.server.security.ExternalIdentity;
import dev.roster.server.security.ExternalIdentity.Origin;
import dev.roster.server.security.ExternalIdentity.Person;
import dev.roster.server.security.PersonNames;
import java.net.URI;
import java.util.List;
import java.util.Locale;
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
 * @param firstIssuer the issuer that identifies accounts, null for that of the token
 */
public record UserTokens(String nameClaim, List<String> groupsClaims, GroupNames groups,
        @Nullable String accessTokenClaim, @Nullable TokenPairs pairs, @Nullable URI firstIssuer) implements Subject {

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
            return person(provider, token.claims().getClaims(), token);
        }
        if (pairs == null) {
            throw new IllegalArgumentException("it is a pair of identity token and access token, and"
                    + " roster.security.oidc.opaque-access-tokens is false");
        }
        Person person = person(provider, pairs.claims(token, opaque), token);
        // A public provider issues such tokens to every account in the world.
        if (person.groups().isEmpty()) {
            throw new IllegalArgumentException(person.name() + " has no group in the claims " + groupsClaims
                    + " that counts in Roster; see roster.security.oidc.groups");
        }
        return person;
    }

    private Person person(String provider, Map<String, Object> claims, SignedToken token) {
        if (!(find(claims, nameClaim) instanceof String name)) {
            throw new IllegalArgumentException("it has no claim " + nameClaim + " with a name"
                    + (nameClaim.equals("email") ? ", or the address is not verified" : ""));
        }
        List<String> theirs = groupsClaims.stream().flatMap(claim -> texts(find(claims, claim)).stream()).toList();
        return new Person(provider, PersonNames.of(name), groups.translate(theirs), token.end(),
                origin(name, claims, token));
    }

    private Origin origin(String name, Map<String, Object> claims, SignedToken token) {
        String issuer = firstIssuer == null ? token.claims().getIssuer() : firstIssuer.toString();
        List<String> emails = TokenPairs.hasVerifiedEmail(claims, token) ? texts(claims.get("email")) : List.of();
        Map<String, Object> signed = token.claims().getClaims();
        String claim = idClaim(signed);
        // Ids from different claims cannot be compared, so each claim counts as an issuer of its own.
        return signed.get(claim) instanceof String id && !id.isBlank()
                ? new Origin(claim.equals("sub") ? issuer : issuer + '#' + claim, id, emails, null)
                : new Origin(issuer + "#name", name.toLowerCase(Locale.ROOT), emails, null);
    }

    /** Entra ID's {@code sub} differs for each application, and in Okta's access tokens it is the login, which can change. */
    private static String idClaim(Map<String, Object> claims) {
        if (claims.containsKey("tid") && claims.containsKey("oid")) {
            return "oid";
        }
        return claims.containsKey("cid") && claims.containsKey("uid") ? "uid" : "sub";
    }

    /** Returns a claim by its name or by a path such as {@code realm_access.roles}. Names can have dots themselves. */
    private static @Nullable Object find(Map<?, ?> claims, String path) {
        Object found = claims.get(path);
        for (int dot = path.indexOf('.'); found == null && dot >= 0; dot = path.indexOf('.', dot + 1)) {
            if (claims.get(path.substring(0, dot)) instanceof Map<?, ?> inner) {
                found = find(inner, path.substring(dot + 1));
            }
        }
        return found;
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
