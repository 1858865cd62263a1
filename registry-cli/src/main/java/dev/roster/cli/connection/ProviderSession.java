package dev.roster.cli.connection;

import dev.roster.cli.command.Refused;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * What a context keeps of a single sign-on, besides the bearer token. It has the endpoints of the sign-in, so that a
 * server cannot direct the refresh token elsewhere later.
 *
 * @param refreshToken empty if the provider has issued none
 * @param refreshAt when to replace the bearer token, in epoch seconds of this machine's clock
 * @param expiresAt when it expires, likewise
 */
record ProviderSession(Client client, String refreshToken, long refreshAt, long expiresAt) {
    private static final long REFRESH_AHEAD_SECONDS = 60;
    private static final long ASSUMED_LIFETIME_SECONDS = 300;

    ProviderSession {
        Objects.requireNonNull(client);
        Objects.requireNonNull(refreshToken);
    }

    /** A token response: what to send to Roster, and how to replace it. */
    record Tokens(String bearer, ProviderSession session) {}

    /** @param device whether the user has signed in with a device code */
    record Client(String id, @Nullable String secret, String scope, boolean opaque, String tokenEndpoint,
            @Nullable String revocationEndpoint, @Nullable String caFile, boolean device) {
        Client {
            Objects.requireNonNull(id);
            Objects.requireNonNull(scope);
            Objects.requireNonNull(tokenEndpoint);
        }

        /** Returns the fields of a request, with those that identify the client. */
        Map<String, String> identify(Map<String, String> fields) {
            Map<String, String> all = new LinkedHashMap<>(fields);
            all.put("client_id", id);
            if (secret != null) {
                all.put("client_secret", secret);
            }
            return all;
        }

        /** Exchanges a grant for tokens. The server validates them; here only their lifetime is read. */
        Tokens redeem(ProviderHttp http, Map<String, String> grant, Instant now) throws InterruptedException {
            return tokens(post(http, grant), "", now);
        }

        private JsonNode post(ProviderHttp http, Map<String, String> grant) throws InterruptedException {
            return http.post(tokenEndpoint, ProviderHttp.encode(identify(grant)));
        }

        private Tokens tokens(JsonNode response, String refreshToken, Instant now) {
            String access = ProviderHttp.text(response, "access_token");
            String identity = ProviderHttp.text(response, "id_token");
            if (!access.matches("[!-~&&[^{]]+") || (opaque && !identity.matches("[\\w.-]+"))) {
                throw new ProviderFailure("The response of " + tokenEndpoint + " lacks a valid access_token"
                        + (opaque ? " or id_token." : "."), access.isEmpty() ? "" : "invalid_token");
            }
            long lifetime = Stream.of((long) response.path("expires_in").asInt(0), lifetime(opaque ? identity : access))
                    .filter(seconds -> seconds > 0).min(Long::compare).orElse(ASSUMED_LIFETIME_SECONDS);
            long expiry = now.getEpochSecond() + lifetime;
            return new Tokens(opaque ? identity + "~" + access : access,
                    new ProviderSession(this, nextRefreshToken(response, refreshToken),
                            expiry - Math.min(REFRESH_AHEAD_SECONDS, lifetime / 2), expiry));
        }
    }

    /** Returns the seconds for which a JWT was issued; 0 if unknown. */
    private static long lifetime(String token) {
        String[] parts = token.split("\\.", -1);
        try {
            JsonNode claims = ProviderHttp.parse(Base64.getUrlDecoder().decode(parts.length == 3 ? parts[1] : ""));
            long expiry = claims.path("exp").asLong(0);
            return Math.min(Integer.MAX_VALUE, expiry - claims.path("iat").asLong(expiry));
        } catch (IllegalArgumentException e) {
            return 0;
        }
    }

    private static String nextRefreshToken(JsonNode response, String present) {
        String rotated = ProviderHttp.text(response, "refresh_token");
        return rotated.isEmpty() ? present : rotated;
    }

    /**
     * Returns the next tokens. A provider need not issue a new ID token (OpenID Connect Core, 12.2). The present one vouches
     * only for the opaque access token that came with it, so both then stay until they expire.
     */
    Tokens refresh(String bearer, Instant now) throws InterruptedException, Refused {
        JsonNode response = requestRefresh(new ProviderHttp(client.caFile()));
        return client.opaque() && response.has("access_token") && ProviderHttp.text(response, "id_token").isEmpty()
                ? new Tokens(bearer,
                        new ProviderSession(client, nextRefreshToken(response, refreshToken), expiresAt, expiresAt))
                : client.tokens(response, refreshToken, now);
    }

    /** Entra ID selects the audience by the scope. Others reject it if they have granted less (RFC 6749, 6). */
    private JsonNode requestRefresh(ProviderHttp http) throws InterruptedException {
        try {
            return client.post(http,
                    Map.of("grant_type", "refresh_token", "refresh_token", refreshToken, "scope", client.scope()));
        } catch (ProviderFailure e) {
            if (!Set.of("invalid_scope", "invalid_request").contains(e.error())) {
                throw e;
            }
            return client.post(http, Map.of("grant_type", "refresh_token", "refresh_token", refreshToken));
        }
    }

    /** Revokes the refresh token, or else the access token (RFC 7009), and describes the result. */
    String revoke(String bearer) throws InterruptedException, Refused {
        String endpoint = client.revocationEndpoint();
        if (endpoint == null) {
            return "The identity provider has no revocation endpoint, so its tokens stay valid until they expire.";
        }
        String access = client.opaque() ? bearer.substring(bearer.indexOf('~') + 1) : bearer;
        new ProviderHttp(client.caFile()).post(endpoint,
                ProviderHttp.encode(client.identify(refreshToken.isEmpty()
                        ? Map.of("token", access, "token_type_hint", "access_token")
                        : Map.of("token", refreshToken, "token_type_hint", "refresh_token"))));
        return "The login is revoked at the identity provider. Its last access token is valid until "
                + Instant.ofEpochSecond(expiresAt) + " at most.";
    }
}
