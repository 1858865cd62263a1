package dev.roster.server.identity;

import static dev.roster.server.identity.ProviderServer.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A server that takes tokens of an identity provider, and of a cluster that is one more of these. */
class ProviderAccessTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final String SHOP = "/api/v1/namespaces/shop";
    private static final String DOCUMENT = "{\"format\": \"yaml\", \"content\": \"a: 1\\n\"}";

    @TempDir
    private static Path directory;
    private static TestProvider sso;
    private static TestProvider cluster;
    private static ProviderServer server;

    @BeforeAll
    static void start() {
        sso = TestProvider.begin();
        cluster = TestProvider.begin();
        server = new ProviderServer(directory, 0, "--roster.security.oidc.issuer=" + sso.issuer(),
                "--roster.security.oidc.audience=roster", "--roster.security.kubernetes.issuer=" + cluster.issuer(),
                "--roster.security.kubernetes.applications=web/*=shop:*",
                "--roster.security.kubernetes.secret-namespaces=shop");
        made(server.put("/api/v1/groups/platform", server.admin(), "{\"role\":\"none\"}").statusCode());
        grant("editor");
    }

    @AfterAll
    static void stop() {
        server.close();
        sso.close();
        cluster.close();
    }

    private static void made(int status) {
        assertThat(status).isBetween(200, 201);
    }

    private static void grant(String role) {
        made(server.put(SHOP + "/grants/group:platform", server.admin(), "{\"grants\":[{\"role\":\"" + role + "\"}]}")
                .statusCode());
    }

    private static String eve(Duration time) {
        return "Bearer " + sso.token(time);
    }

    @Test
    void letsPeopleDoWhatTheirGroupsMay() {
        String eve = eve(HOUR);

        assertThat(server.get("/api/v1/identity", eve).body()).contains("\"name\":\"eve@sso\"");
        made(server.put(SHOP + "/configs/orders", eve, DOCUMENT).statusCode());
        assertThat(server.put("/api/v1/namespaces/stock/configs/orders", eve, DOCUMENT).statusCode()).isEqualTo(403);
        assertThat(server.get("/api/v1/users", eve).statusCode()).isEqualTo(403);
        Awaitility.await("entries come a moment later").atMost(PATIENCE)
                .untilAsserted(() -> assertThat(
                        server.get("/api/v1/audit?user=eve@sso&action=config.publish", server.admin()).body())
                        .contains("\"(provider)\":\"sso\"", "\"outcome\":\"done\""));
    }

    @Test
    void givesThemNoTokensOfRosterAndNothingLater() {
        assertThat(server.post("/api/v1/tokens", eve(HOUR), "{\"description\":\"mine\"}"))
                .satisfies(answer -> assertThat(answer.statusCode()).isEqualTo(403))
                .satisfies(answer -> assertThat(answer.body()).contains("only for local and LDAP users"));
    }

    @Test
    void takesNobodyForAUserOfTheSameName() {
        String admin = "Bearer " + sso.token(Instant.now(), HOUR,
                claims -> claims.claim("preferred_username", "admin").claim("groups", null));

        assertThat(server.get("/api/v1/identity", admin).body()).contains("\"name\":\"admin@sso\"")
                .doesNotContain("\"role\":\"admin\"");
        assertThat(server.get(SHOP + "/configs/orders", admin).statusCode()).isEqualTo(403);
    }

    @Test
    void saysWhyATokenIsRefused() {
        String other = "Bearer "
                + sso.token(Instant.now(), HOUR, claims -> claims.issuer("https://sso.example.org/other"));
        String late = "Bearer " + sso.token(Instant.now().minus(HOUR), HOUR, claims -> claims);

        assertThat(server.get("/api/v1/identity", other).body()).contains("unauthenticated",
                "neither by Roster nor by", "sso (" + sso.issuer() + ")");
        assertThat(server.get("/api/v1/identity", late).body()).contains("unauthenticated", "Expired");
    }

    @ParameterizedTest
    @MethodSource("dev.roster.server.identity.TokenShape#all")
    void acceptsAccessTokensAndNoIdentityTokens(TokenShape shape) throws Exception {
        assertThat(server.get("/api/v1/identity", "Bearer " + shape.signedBy(sso)).statusCode()).as(shape.name())
                .isEqualTo(shape.status());
    }

    @Test
    void knowsApplicationsByTheirServiceAccount() {
        String orders = "Bearer " + cluster.token(Instant.now(), HOUR,
                claims -> claims.subject("system:serviceaccount:web:orders").claim("scope", null));
        String stranger = "Bearer " + cluster.token(Instant.now(), HOUR,
                claims -> claims.subject("system:serviceaccount:other:orders"));
        String body = "{\"host\":\"10.0.0.1\",\"port\":8080}";

        assertThat(server.get("/api/v1/identity", orders).body()).contains("does not exist");
        made(server.put(SHOP + "/applications/orders", server.admin(), "{}").statusCode());

        assertThat(server.get("/api/v1/identity", orders).body()).contains("\"name\":\"shop:orders\"");
        made(server.put(SHOP + "/services/orders/instances/a", orders, body).statusCode());
        assertThat(server.put(SHOP + "/services/billing/instances/a", orders, body).statusCode()).isEqualTo(403);
        assertThat(server.get("/api/v1/identity", stranger).body()).contains("unauthenticated", "other/orders");
    }

    @Test
    void endsStreamsWithTheTokenAndWithARight() throws Exception {
        CompletableFuture<Void> timed = ended(server.watch(eve(Duration.ofSeconds(4)), interest()).body());
        CompletableFuture<Void> demoted = ended(server.watch(eve(HOUR), interest()).body());

        timed.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        assertThat(demoted).isNotDone();
        try {
            grant("application");
            demoted.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } finally {
            grant("editor");
        }
    }

    private static String interest() {
        return "{\"services\":[{\"namespace\":\"shop\",\"name\":\"orders\"}]}";
    }

    private static CompletableFuture<Void> ended(InputStream stream) {
        return CompletableFuture.runAsync(() -> {
            try (stream) {
                String read = new String(stream.readAllBytes(), StandardCharsets.UTF_8);
                assertThat(read).startsWith("id: ").contains("event: snapshot");
            } catch (IOException e) {
                throw new AssertionError("the stream was cut off and not ended", e);
            }
        });
    }

    @Test
    void letsInWhomItCanWhileTheProviderIsAway() {
        made(server.get("/api/v1/identity", eve(HOUR)).statusCode());
        sso.stop();
        try {
            made(server.get("/api/v1/identity", eve(HOUR.plusMinutes(1))).statusCode());
            made(server.get("/api/v1/identity", server.admin()).statusCode());
            String unknown = "Bearer "
                    + TestProvider.sign(sso.claims(Instant.now(), HOUR).build(), new TestProvider.Keys().present());
            assertThat(server.get("/api/v1/identity", unknown)).satisfies(answer -> {
                assertThat(answer.statusCode()).isEqualTo(503);
                assertThat(answer.headers().firstValue("Retry-After")).isPresent();
                assertThat(answer.body()).contains("provider-away", "not-done");
            });
        } finally {
            sso.start();
        }
    }
}
