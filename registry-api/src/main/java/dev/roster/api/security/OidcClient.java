package dev.roster.api.security;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The command line's public client at an OpenID Connect provider.
 *
 * @param issuer the provider's issuer URL
 * @param clientId the OAuth client ID
 * @param publicClientSecret a secret that is not confidential, as Google issues for desktop clients; otherwise null
 * @param scope the scopes to request
 * @param authorizationParameters further parameters of the authorization request, each as {@code NAME=VALUE}
 * @param redirectUri a loopback URI; without a port, any free one is used
 * @param opaqueAccessTokens whether the server expects {@code ID-TOKEN~ACCESS-TOKEN} as the bearer token
 */
public record OidcClient(String issuer, String clientId, @Nullable String publicClientSecret, List<String> scope,
        List<String> authorizationParameters, String redirectUri, boolean opaqueAccessTokens) {

    /** Copies the lists, and takes a missing one as empty. */
    public OidcClient {
        scope = scope == null ? List.of() : List.copyOf(scope);
        authorizationParameters = authorizationParameters == null ? List.of() : List.copyOf(authorizationParameters);
    }
}
