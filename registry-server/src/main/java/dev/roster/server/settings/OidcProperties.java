package dev.roster.server.settings;

import dev.roster.console.provider.ProviderProperties;
import dev.roster.internal.LoopbackRedirect;
import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.identity.GroupRule;
import dev.roster.server.identity.Issuer;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * People whom an identity provider knows (OpenID Connect).
 *
 * @param issuer Issuer URL of the provider, also used to discover signing keys. Setting it enables OpenID Connect.
 * @param firstIssuer The provider's original issuer URL, if it has moved and kept its users' ids. Accounts stay
 *     stored under it. Its tokens are not accepted.
 * @param audience Accepted values of the {@code aud} claim; one must match.
 * @param name What the provider is called in Roster: {@code eve} of the provider {@code sso} is {@code eve@sso}.
 * @param nameClaim Claim with the name of the person. It should be one that people cannot choose.
 * @param groups Maps the provider's groups to Roster groups, each as {@code THEIRS=OURS}; other groups are then
 *     ignored. If unset, groups map by name.
 * @param groupsClaim Claim with the groups that the person is in, or several separated by commas. A path such as
 *     {@code realm_access.roles} names a nested claim.
 * @param keysUri JWKS URL, if the provider publishes none or another one.
 * @param sslBundle SSL bundle with the truststore for these addresses; by default the JDK's truststore.
 * @param accessTokenClaim A claim that the provider's access tokens have and its identity tokens never have. Only needed if its access tokens
 *     are rejected as identity tokens.
 * @param opaqueAccessTokens Whether to accept an opaque access token together with its identity token, as Google, Okta's org server and Dex
 *     need it. {@code audience} is then the client id, and users without a group are rejected.
 * @param userinfoUri The provider's UserInfo endpoint, if name and groups for opaque access tokens are to be read there.
 * @param cli The client for {@code roster login --sso} and {@code --device}.
 */
@ConfigurationProperties("roster.security.oidc")
public record OidcProperties(@Nullable URI issuer, @Nullable URI firstIssuer, @DefaultValue List<String> audience,
        @DefaultValue("sso") String name, @DefaultValue("preferred_username") String nameClaim,
        @DefaultValue("groups") String groupsClaim, @DefaultValue List<GroupRule> groups, @Nullable URI keysUri,
        @Nullable String sslBundle, @Nullable String accessTokenClaim,
        @DefaultValue("false") boolean opaqueAccessTokens,
        @Nullable URI userinfoUri, @DefaultValue Cli cli) {

    private static final String PREFIX = "roster.security.oidc.";

    /** The claims that OpenID Connect defines for identity tokens. */
    private static final Set<String> IDENTITY_CLAIMS = Set.of("iss", "sub", "aud", "exp", "iat", "auth_time", "nonce",
            "acr", "amr", "azp", "at_hash", "c_hash", "sid");

    /**
     * The command line's public client. Anyone who reaches the server can read these settings.
     *
     * @param clientId OAuth client ID of the command line. Setting it enables {@code roster login --sso} and {@code --device}.
     * @param publicClientSecret Client secret that is published to everyone, for providers that require one of public clients, as Google does.
     * @param scope Scopes that the command line requests at sign-in and at each refresh.
     * @param authorizationParameters Further parameters of its authorization request, each as {@code NAME=VALUE}.
     * @param redirectUri Its redirect URI, at {@code 127.0.0.1} or {@code localhost}. Without a port, any free one is used.
     */
    public record Cli(@Nullable String clientId, @Nullable String publicClientSecret,
            @DefaultValue("openid") List<String> scope, @DefaultValue List<String> authorizationParameters,
            @DefaultValue("http://127.0.0.1/callback") URI redirectUri) {

        public Cli {
            clientId = clientId == null || clientId.isBlank() ? null : clientId;
            publicClientSecret = publicClientSecret == null || publicClientSecret.isBlank() ? null : publicClientSecret;
            scope = List.copyOf(scope);
            authorizationParameters = List.copyOf(authorizationParameters);
            ProviderProperties.checkParameters(PREFIX + "cli.authorization-parameters", authorizationParameters);
            if (!LoopbackRedirect.isValid(redirectUri.toString())) {
                throw new StartRefusedException(PREFIX + "cli.redirect-uri is " + redirectUri + ".",
                        "Use a loopback URI such as http://127.0.0.1/callback or http://localhost:8400/callback.");
            }
        }
    }

    public OidcProperties {
        audience = List.copyOf(audience);
        groups = List.copyOf(groups);
        if (accessTokenClaim != null && IDENTITY_CLAIMS.contains(accessTokenClaim)) {
            throw new StartRefusedException(
                    PREFIX + "access-token-claim is " + accessTokenClaim + ", which identity tokens have too.",
                    "Name a claim that the provider adds to access tokens only.");
        }
        if (opaqueAccessTokens && !cli.scope().contains("openid")) {
            throw new StartRefusedException(PREFIX + "cli.scope is " + cli.scope() + ".",
                    "Add openid: an opaque access token is accepted only with its identity token.");
        }
        if (userinfoUri != null && !opaqueAccessTokens) {
            throw new StartRefusedException(PREFIX + "userinfo-uri is set, and is only used for opaque access tokens.",
                    "Set " + PREFIX + "opaque-access-tokens to true, or remove it.");
        }
        if (userinfoUri != null && !Issuer.isSafe(userinfoUri)) {
            throw new StartRefusedException(PREFIX + "userinfo-uri is " + userinfoUri + ".",
                    "Use an address that begins with https:// (http:// for this machine alone).");
        }
        if (opaqueAccessTokens && groups.isEmpty() && split(groupsClaim).contains("hd")) {
            throw new StartRefusedException(
                    PREFIX + "groups-claim has hd and " + PREFIX + "groups is not set: every domain would get in.",
                    "Add a rule for your domain, such as example.org=staff.");
        }
    }

    /** Returns the accepted audiences. That of an identity token is the client that has requested it. */
    public Set<String> acceptedAudiences() {
        return Stream.concat(audience.stream(), Stream.ofNullable(opaqueAccessTokens ? cli.clientId() : null))
                .collect(Collectors.toSet());
    }

    /** Returns the claims that {@code groupsClaim} names. */
    public List<String> groupsClaims() {
        return split(groupsClaim);
    }

    private static List<String> split(String claims) {
        return Stream.of(claims.split(",")).map(String::strip).toList();
    }
}
