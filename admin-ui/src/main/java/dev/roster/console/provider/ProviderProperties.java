package dev.roster.console.provider;

import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The identity provider at which people sign in to the console, besides name and password.
 *
 * @param issuer Issuer URL of the provider. Setting it enables single sign-on. The server must accept its tokens
 *     ({@code roster.security.oidc}).
 * @param clientId OAuth client ID of the console.
 * @param clientSecret OAuth client secret; none for a public client.
 * @param scope Scopes requested at sign-in and at each refresh. The access token's audience must be the server, unless
 *     it is opaque.
 * @param sslBundle SSL bundle with the truststore for the provider; by default the JDK's truststore.
 * @param authorizationParameters Further parameters of the authorization request, each as {@code NAME=VALUE}, such as
 *     {@code access_type=offline} for Google.
 * @param opaqueAccessTokens Whether to send the identity token along with the access token, because the server cannot validate that alone.
 *     Set {@code roster.security.oidc.opaque-access-tokens} too.
 */
@ConfigurationProperties("roster.console.oidc")
public record ProviderProperties(@Nullable URI issuer, @Nullable String clientId, @Nullable ClientSecret clientSecret,
        @DefaultValue("openid") List<String> scope, @Nullable String sslBundle,
        @DefaultValue List<String> authorizationParameters, @DefaultValue("false") boolean opaqueAccessTokens) {

    /** Parameters that the console sets itself, or that would change the flow. */
    private static final List<String> RESERVED = List.of("client_id", "code_challenge", "code_challenge_method",
            "nonce", "redirect_uri", "request", "request_uri", "response_mode", "response_type", "scope", "state");

    /** Refuses what nobody could sign in with. */
    public ProviderProperties {
        scope = List.copyOf(scope);
        authorizationParameters = List.copyOf(authorizationParameters);
        checkParameters("roster.console.oidc.authorization-parameters", authorizationParameters);
        if (issuer != null && !isSafe(issuer)) {
            throw new IllegalArgumentException(
                    "roster.console.oidc.issuer is '" + issuer + "'; expected an address that begins with https://");
        }
        if ((issuer == null) != (clientId == null)) {
            throw new IllegalArgumentException("roster.console.oidc.issuer is " + issuer + " and "
                    + "roster.console.oidc.client-id " + clientId + "; expected both or none");
        }
        if (!scope.contains("openid")) {
            throw new IllegalArgumentException(
                    "roster.console.oidc.scope is " + scope + "; expected openid among others");
        }
    }

    /** Rejects authorization parameters in a property that are malformed or reserved. */
    public static void checkParameters(String property, List<String> parameters) {
        for (String parameter : parameters) {
            String[] parts = split(parameter);
            if (parts.length < 2 || parts[0].isEmpty() || RESERVED.contains(parts[0])) {
                throw new IllegalArgumentException(property + " has '" + parameter
                        + "'; expected NAME=VALUE with a name other than " + String.join(", ", RESERVED));
            }
        }
    }

    /** Returns the values of {@code authorizationParameters} by name. */
    Map<String, List<String>> parametersByName() {
        return authorizationParameters.stream().map(ProviderProperties::split).collect(
                Collectors.groupingBy(parts -> parts[0], Collectors.mapping(parts -> parts[1], Collectors.toList())));
    }

    private static String[] split(String parameter) {
        return parameter.strip().split("\\s*=\\s*", 2);
    }

    /** Plain http is for this machine alone: passwords and tokens travel there. */
    static boolean isSafe(URI address) {
        String host = address.getHost();
        return host != null && ("https".equals(address.getScheme())
                || ("http".equals(address.getScheme()) && isLoopback(host)));
    }

    private static boolean isLoopback(String host) {
        try {
            return host.equals("localhost") || InetAddress.ofLiteral(host).isLoopbackAddress();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
