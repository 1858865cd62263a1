package dev.roster.console.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.roster.console.provider.IdentityProvider.Attempt;
import dev.roster.console.provider.ProviderException.Away;
import dev.roster.console.provider.ProviderException.Refused;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The provider is a stand-in whose token endpoint records requests and returns what the test has queued; it checks nothing. */
class IdentityProviderTest {
    private static final URI BACK = URI.create("http://127.0.0.1/console");
    private static final List<String> SCOPE = List.of("openid", "offline_access", "api://roster/access");

    private final Attempt attempt = Attempt.random();
    private final Instant now = Instant.now();
    private final Queue<Map.Entry<Integer, String>> responses = new ConcurrentLinkedQueue<>();
    private final List<Map<String, List<String>>> requests = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private String issuer;
    private ECKey key;
    private IdentityProvider provider;

    @BeforeEach
    void start() throws IOException, JOSEException {
        key = new ECKeyGenerator(Curve.P_256).generate();
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        issuer = "http://127.0.0.1:" + server.getAddress().getPort();
        server.createContext("/.well-known/openid-configuration", exchange -> send(exchange, 200, """
                {"issuer": "@", "authorization_endpoint": "@/auth", "token_endpoint": "@/token", "jwks_uri": "@/keys",
                 "end_session_endpoint": "@/logout", "subject_types_supported": ["public"]}""".replace("@", issuer)));
        server.createContext("/keys", exchange -> send(exchange, 200, new JWKSet(key.toPublicJWK()).toString()));
        server.createContext("/token", exchange -> {
            requests.add(URLUtils
                    .parseParameters(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
            Map.Entry<Integer, String> response = responses.remove();
            send(exchange, response.getKey(), response.getValue());
        });
        server.start();
        provider = provider(false);
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private static void send(HttpExchange exchange, int status, String json) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(json.getBytes(StandardCharsets.UTF_8));
        }
    }

    private IdentityProvider provider(boolean opaque, String... parameters) {
        return new IdentityProvider(
                new ProviderProperties(URI.create(issuer), "roster", null, SCOPE, null, List.of(parameters), opaque),
                null, InstantSource.fixed(now));
    }

    /** Queues an access token for two hours, and returns its identity token, which lasts one. */
    private String issue(String access, Map<String, String> claims) throws JOSEException {
        JWTClaimsSet.Builder all = new JWTClaimsSet.Builder().issuer(issuer).audience("roster").subject("1")
                .issueTime(Date.from(now)).expirationTime(Date.from(now.plusSeconds(3600)));
        claims.forEach(all::claim);
        SignedJWT identity = new SignedJWT(new JWSHeader(JWSAlgorithm.ES256), all.build());
        identity.sign(new ECDSASigner(key));
        responses.add(Map.entry(200, """
                {"token_type": "Bearer", "expires_in": 7200, "access_token": "%s", "refresh_token": "after-%s",
                 "id_token": "%s"}""".formatted(access, access, identity.serialize())));
        return identity.serialize();
    }

    private void fail(int status, String error, String description) {
        responses.add(
                Map.entry(status, "{\"error\": \"%s\", \"error_description\": \"%s\"}".formatted(error, description)));
    }

    private ProviderTokens signIn() throws JOSEException {
        issue("first", Map.of("nonce", attempt.nonce(), "at_hash", "h"));
        return provider.finish("the-code", attempt, BACK);
    }

    @Test
    void signsOutWithTheFirstIdentityToken() throws JOSEException {
        ProviderTokens first = signIn();
        issue("second", Map.of());

        ProviderTokens second = provider.refresh(first);

        assertThat(second.bearer()).isEqualTo("second");
        assertThat(provider.signOut(second, BACK).orElseThrow()).hasParameter("id_token_hint", first.identity());
    }

    @Test
    void signsOutWithTheNewestIdentityTokenThatNamesTheSession() throws JOSEException {
        ProviderTokens first = signIn();
        String newest = issue("second", Map.of("sid", "s"));

        assertThat(provider.signOut(provider.refresh(first), BACK).orElseThrow()).hasParameter("id_token_hint", newest);
    }

    @Test
    void keepsAnIdentityTokenWithAScopeOutOfTheUrl() throws JOSEException {
        issue("first", Map.of("nonce", attempt.nonce(), "scope", "openid"));

        assertThat(provider.signOut(provider.finish("the-code", attempt, BACK), BACK).orElseThrow())
                .hasNoParameter("id_token_hint").hasParameter("client_id", "roster");
    }

    @Test
    void refreshesWithTheScope() throws JOSEException {
        ProviderTokens first = signIn();
        issue("second", Map.of());

        assertThat(provider.refresh(first).refresh()).isEqualTo("after-second");

        assertThat(requests.getLast()).containsEntry("refresh_token", List.of("after-first")).containsEntry("scope",
                List.of("openid offline_access api://roster/access"));
    }

    @Test
    void refreshesWithoutTheScopeIfThatIsRejected() throws JOSEException {
        ProviderTokens first = signIn();
        fail(400, "invalid_scope", "more than was granted");
        issue("second", Map.of());

        assertThat(provider.refresh(first).bearer()).isEqualTo("second");

        assertThat(requests.getLast()).doesNotContainKey("scope");
    }

    @Test
    void reportsWhyARefreshIsRefusedWithoutTheToken() throws JOSEException {
        ProviderTokens first = signIn();
        fail(400, "invalid_grant", "Expired: after-first");

        assertThatExceptionOfType(Refused.class).isThrownBy(() -> provider.refresh(first))
                .withMessageEndingWith("invalid_grant (Expired: ***)");
        assertThat(requests).hasSize(2);
    }

    @Test
    void takesTheErrorPageOfAProxyAndATemporaryErrorForAnOutage() throws JOSEException {
        ProviderTokens first = signIn();
        responses.add(Map.entry(404, "no such backend"));
        fail(400, "temporarily_unavailable", "later");

        assertThatExceptionOfType(Away.class).isThrownBy(() -> provider.refresh(first));
        assertThatExceptionOfType(Away.class).isThrownBy(() -> provider.refresh(first));
    }

    @Test
    void takesARateLimitForAnOutage() throws JOSEException {
        ProviderTokens first = signIn();
        fail(429, "too_many_requests", "later");

        assertThatExceptionOfType(Away.class).isThrownBy(() -> provider.refresh(first));
    }

    @Test
    void addsParametersToTheAuthorizationRequest() {
        assertThat(provider(false, "access_type=offline", "prompt=consent", "audience=urn:a=b").signIn(attempt, BACK))
                .hasParameter("access_type", "offline").hasParameter("prompt", "consent")
                .hasParameter("audience", "urn:a=b").hasParameter("state", attempt.state());
    }

    @Test
    void pairsAnOpaqueTokenWithTheIdentityTokenOfTheSameResponse() throws JOSEException {
        provider = provider(true);
        ProviderTokens first = signIn();
        String refreshed = issue("second", Map.of("at_hash", "i"));

        ProviderTokens second = provider.refresh(first);

        assertThat(first.bearer()).isEqualTo(first.identity() + "~first");
        assertThat(second.bearer()).isEqualTo(refreshed + "~second");
        assertThat(second.end()).isEqualTo(now.plusSeconds(3600));
        assertThat(provider.signOut(second, BACK).orElseThrow()).hasParameter("id_token_hint", first.identity());

        issue("third", Map.of());
        assertThatExceptionOfType(Refused.class).isThrownBy(() -> provider.refresh(second))
                .withMessageContaining("at_hash");
    }

    @Test
    void keepsAnOpaqueTokenAndTheNewRefreshTokenIfARefreshHasNoIdentityToken() throws JOSEException {
        provider = provider(true);
        ProviderTokens first = signIn();
        responses.add(Map.entry(200, """
                {"token_type": "Bearer", "access_token": "second", "refresh_token": "after-second"}"""));

        assertThat(provider.refresh(first))
                .extracting(ProviderTokens::bearer, ProviderTokens::end, ProviderTokens::refresh)
                .containsExactly(first.bearer(), first.end(), "after-second");
    }
}
