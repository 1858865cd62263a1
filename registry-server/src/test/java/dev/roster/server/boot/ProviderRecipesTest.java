package dev.roster.server.boot;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpServer;
import dev.roster.server.security.Credentials;
import dev.roster.server.security.ExternalIdentity.Person;
import dev.roster.server.security.UserName;
import dev.roster.server.settings.OidcProperties;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.core.io.ByteArrayResource;

/**
 * The settings in {@code operating/single-sign-on.md} for the providers that cannot run here. Unlike theirs, these tokens
 * are signed by the test and have only the claims that matter, and keys and UserInfo are served on loopback.
 */
class ProviderRecipesTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    /** An access token and its hash, from the examples of OpenID Connect Core. */
    private static final String OPAQUE = "jHkWEdUXMU1BwAsC4vtUsZwnNvTIxEl0z9K3vx5KF0Y";
    private static final String HASH = "77QmUPtjPfzWtF2AnpK9RQ";
    private static final String ENTRA = """
            issuer: https://login.microsoftonline.com/TENANT-ID/v2.0
            audience: CLIENT-ID
            groups: ["GROUP-ID=platform"]
            """;

    private static RSAKey key;
    private static HttpServer provider;

    @BeforeAll
    static void start() throws Exception {
        key = new RSAKeyGenerator(2048).keyID("1").generate();
        provider = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        Map.of("/keys", new JWKSet(key).toString(), "/userinfo", """
                {"sub": "00u1", "preferred_username": "eve@example.org", "groups": ["Everyone", "Platform Team"]}""")
                .forEach((path, json) -> provider.createContext(path, exchange -> {
                    try (exchange) {
                        exchange.sendResponseHeaders(200, 0);
                        exchange.getResponseBody().write(json.getBytes(StandardCharsets.UTF_8));
                    }
                }));
        provider.start();
    }

    @AfterAll
    static void stop() {
        provider.stop(0);
    }

    @Test
    void signsInAUserOfEntraId() throws Exception {
        assertThat(signIn(ENTRA,
                """
                {"ver": "2.0", "tid": "TENANT-ID", "oid": "0a-1b", "sub": "pairwise", "azp": "CLIENT-ID", "azpacr": "1",
                 "scp": "access", "preferred_username": "Eve.O'Neil@example.org", "groups": ["OTHER-ID", "GROUP-ID"]}"""))
                .isEqualTo("Eve.O'Neil@example.org@sso [platform]");
    }

    @Test
    void signsInAnApplicationOfEntraId() throws Exception {
        assertThat(signIn(ENTRA + "name-claim: oid", """
                {"ver": "2.0", "tid": "TENANT-ID", "oid": "2c-3d", "sub": "2c-3d", "azp": "ci", "azpacr": "2",
                 "groups": ["GROUP-ID"]}""")).isEqualTo("2c-3d@sso [platform]");
    }

    @Test
    void signsInAUserOfOktasOrgServer() throws Exception {
        assertThat(signIn("""
                issuer: https://example.okta.com
                audience: CLIENT-ID
                opaque-access-tokens: true
                userinfo-uri: %s/userinfo
                groups: ["Platform Team=platform"]
                """.formatted(address()), """
                {"ver": 1, "jti": "ID.x", "sub": "00u1", "amr": ["pwd"], "idp": "00o1"}"""))
                .isEqualTo("eve@example.org@sso [platform]");
    }

    @Test
    void signsInAUserOfOktasCustomServer() throws Exception {
        assertThat(signIn("""
                issuer: https://example.okta.com/oauth2/default
                audience: api://default
                name-claim: sub
                groups: ["Platform Team=platform"]
                """, """
                {"ver": 1, "jti": "AT.x", "sub": "eve@example.org", "uid": "00u1", "cid": "CLIENT-ID", "scp": ["openid"],
                 "groups": ["Everyone", "Platform Team"]}""")).isEqualTo("eve@example.org@sso [platform]");
    }

    @Test
    void signsInAUserOfGoogle() throws Exception {
        assertThat(
                signIn("""
                issuer: https://accounts.google.com
                audience: CLIENT-ID
                opaque-access-tokens: true
                name-claim: email
                groups-claim: hd, email
                groups: ["example.org=staff", "eve@example.org=platform"]
                """, """
                {"sub": "1076", "azp": "CLIENT-ID", "hd": "example.org", "email": "eve@example.org", "email_verified": true}"""))
                .isEqualTo("eve@example.org@sso [platform, staff]");
    }

    /** Returns the caller's name and groups. */
    private static String signIn(String yaml, String claims) throws Exception {
        byte[] file = ("oidc:\n" + ("keys-uri: " + address() + "/keys\n" + yaml).indent(2))
                .getBytes(StandardCharsets.UTF_8);
        OidcProperties settings = new Binder(ConfigurationPropertySources
                .from(new YamlPropertySourceLoader().load("recipe", new ByteArrayResource(file))))
                .bind("oidc", OidcProperties.class).get();
        assertThat(settings.keysUri()).as("the real issuer is never called").hasHost("127.0.0.1");
        boolean opaque = settings.opaqueAccessTokens();
        SignedJWT token = new SignedJWT(new JWSHeader.Builder(JWSAlgorithm.RS256).keyID(key.getKeyID()).build(),
                new JWTClaimsSet.Builder(JWTClaimsSet.parse(claims)).issuer(settings.issuer().toString())
                        .audience(settings.audience()).claim("at_hash", opaque ? HASH : null)
                        .expirationTime(Date.from(NOW.plusSeconds(3600))).build());
        token.sign(new RSASSASigner(key));
        Person person = (Person) new ProviderConfiguration.Oidc()
                .oidcProvider(settings, new DefaultSslBundleRegistry(), InstantSource.fixed(NOW),
                        new SimpleMeterRegistry())
                .identify(new Credentials.Bearer(token.serialize() + (opaque ? "~" + OPAQUE : ""))).orElseThrow();
        return person.name() + "@" + person.provider() + " " + person.groups().stream().map(UserName::value).toList();
    }

    private static String address() {
        return "http://127.0.0.1:" + provider.getAddress().getPort();
    }
}
