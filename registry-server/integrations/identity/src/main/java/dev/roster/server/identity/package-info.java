/**
 * External identities: what an identity provider, a Kubernetes cluster or a directory asserts about a caller becomes an
 * {@link dev.roster.server.security.ExternalIdentity}, through {@link dev.roster.server.security.Provider}.
 *
 * <p>Only this package knows token signatures and LDAP, through Nimbus JOSE and Spring LDAP. Callers can trigger
 * key fetches only as often as {@link dev.roster.server.identity.SigningKeys} allows.
 *
 * <h2>ID tokens and opaque access tokens</h2>
 *
 * <p>An identity token (ID token) is no secret: the sign-out URL carries it through the browser. It often has the same
 * issuer, audience and groups as the access token. Google and Okta's org server issue access tokens that only they can
 * validate.
 *
 * <p>A token alone must show that it is an access token; {@code SignedToken} has the rules. A token that shows nothing
 * is rejected.
 *
 * <p>With {@code opaque-access-tokens}, the bearer token may be a pair, {@code IDENTITY~ACCESS}. The signed identity
 * token names the user and the client. Its {@code at_hash} proves that the caller also has the access token that was
 * issued with it, which never reaches the browser. These attacks fail:
 * <ul>
 * <li>the token from the sign-out URL, alone or with the caller's own access token: the hash does not match, and an
 *     identity token without {@code at_hash} makes no pair
 * <li>an opaque token of another client, alone or with its identity token: the client ({@code azp}, or else every
 *     {@code aud}) must be in {@code audience}
 * <li>any Google account: a pair needs a group, and {@code email} and {@code hd} are groups only by a rule
 * <li>an address that the user has merely typed in: {@code email} counts only with {@code email_verified}
 * <li>a private Google account with a company's address, kept after leaving: Google's {@code email} counts only with
 *     {@code hd}, or at {@code gmail.com}
 * <li>making a member flood the provider: UserInfo is called only for a valid pair, once in 10 s for each, and 16 calls
 *     at a time
 * </ul>
 *
 * <p>Okta leaves groups out of an identity token that comes with an access token. With {@code userinfo-uri}, name and
 * groups come from there, for the same {@code sub}.
 *
 * <p>Rejected alternatives: Introspection needs the client secret on every member and a call for every unknown text that
 * a stranger sends, and Google has none by RFC 7662. UserInfo alone does not say which client a token was issued to.
 * Exchanging the identity token for a Roster token needs a quorum, and makes the identity token a credential again.
 *
 * <p>Like any JWT, a pair works until it expires, even if the provider has revoked it; with UserInfo, for five minutes
 * at most. Members see an access token that is valid at the provider, so the console should ask for no scope beyond the
 * user's profile. Dex's two tokens look the same, so its clients must send the pair. Entra ID sends no {@code at_hash},
 * and needs none.
 */
@NullMarked
package dev.roster.server.identity;

import org.jspecify.annotations.NullMarked;
