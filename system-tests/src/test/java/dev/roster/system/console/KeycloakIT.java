package dev.roster.system.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.security.Role;
import dev.roster.system.JavaProcess;
import dev.roster.system.operations.ServerCommand;
import dev.roster.test.FreePorts;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Follows the manual's recipe for Keycloak, with its settings and its client, in a real browser. Each test has a realm of its own. */
@Tag("long")
class KeycloakIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final String SECRET = "the-client-secret";

    @AutoClose
    private static Chromium chromium;
    private static Keycloak keycloak;

    private final String realm = "staff-" + UUID.randomUUID();
    private final URI standalone = URI.create("http://127.0.0.1:" + FreePorts.next());
    @TempDir
    private Path directory;
    @AutoClose
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    @AutoClose
    private RosterProcess server;
    @AutoClose
    private ConsoleBrowser browser;
    private String eve;

    @BeforeAll
    static void startKeycloak() throws IOException {
        chromium = new Chromium();
        keycloak = Keycloak.shared();
    }

    @Test
    void signsOutWithATokenThatTheApiRejects() throws Exception {
        start(false);
        List<String> requested = new ArrayList<>();
        browser.page().onRequest(request -> requested.add(request.url()));
        signIn(server.address());
        keycloak.admin("PUT", "/" + realm, "{\"accessTokenLifespan\": 900}");
        membership("PUT", "platform");
        awaitRole("Admin", server.address());

        signOut();

        String hint = requested.stream().filter(url -> url.contains("id_token_hint=")).findFirst().orElseThrow()
                .replaceFirst(".*id_token_hint=([^&]*).*", "$1");
        assertThat(identity(hint).statusCode()).as("the token of the sign-out URL").isEqualTo(401);

        // That token may simply have expired. These have not.
        String client = "client_id=roster&client_secret=" + SECRET + "&scope=openid&grant_type=";
        JsonNode first = keycloak.tokens(realm, client + "password&username=eve&password=secret");
        JsonNode refreshed = keycloak.tokens(realm,
                client + "refresh_token&refresh_token=" + first.required("refresh_token").asString());
        for (JsonNode tokens : List.of(first, refreshed)) {
            assertThat(identity(tokens.required("access_token").asString()).body()).contains("eve@sso", "admin");
            assertThat(identity(tokens.required("id_token").asString()).body()).contains("it is an identity token");
        }
    }

    /** With {@code opaque}, Keycloak acts as Okta's org server: its access token is not for Roster, and only UserInfo has the groups. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keepsOneSessionOnTwoConsolesThroughRefreshes(boolean opaque) throws Exception {
        start(opaque);
        try (JavaProcess console = JavaProcess.start(Runtime.version().feature(), directory,
                List.of("-Dloader.main=dev.roster.console.RosterConsole", "-cp",
                        System.getProperty("roster.server.jar", ServerCommand.jar()),
                        "org.springframework.boot.loader.launch.PropertiesLauncher",
                        "--spring.config.additional-location=" + settings().toUri(),
                        "--server.port=" + standalone.getPort(), "--roster.console.server-url=" + server.address()))) {
            await("the console listens").atMost(PATIENCE).ignoreExceptions().until(() -> !console.process().isAlive()
                    || http.send(HttpRequest.newBuilder(standalone.resolve("/console/sign-in")).build(),
                            BodyHandlers.discarding()).statusCode() == 200);
            assertThat(console.process().isAlive()).as(console::output).isTrue();
            signIn(standalone);
            awaitRole("Reader", server.address(), standalone);

            membership("PUT", "platform");
            awaitRole("Admin", server.address(), standalone);
            membership("DELETE", "platform");
            awaitRole("Reader", standalone, server.address());

            assertThat(events("REFRESH_TOKEN")).hasSizeGreaterThanOrEqualTo(2);
            assertThat(events("REFRESH_TOKEN_ERROR")).as("no refresh token was used twice").isEmpty();
            signOut();
            assertThat(openAccount(standalone)).isEqualTo("/console/sign-in");

            signIn(server.address());
            keycloak.admin("POST", eve + "/logout", "");
            eventually(() -> assertThat(openAccount(standalone)).isEqualTo("/console/sign-in"));
            assertThat(openAccount(server.address())).isEqualTo("/console/sign-in");
            assertThat(console.output() + server.log()).doesNotContain(SECRET, "eyJ");
        }
    }

    /** Creates the realm, whose tokens last 20 s and whose refresh tokens work once, and starts the server. */
    private void start(boolean opaque) throws Exception {
        server = RosterProcess.builder().property("spring.config.additional-location", settings().toUri().toString())
                .startTimeout(PATIENCE).build();
        ObjectNode client = (ObjectNode) JsonMapper.shared().readTree(recipe("json"));
        client.put("secret", SECRET).put("directAccessGrantsEnabled", true);
        client.withArrayProperty("redirectUris").add(standalone + "/console/sign-in/provider/done");
        String settings = recipe("yaml");
        if (opaque) {
            client.withArrayProperty("protocolMappers")
                    .removeIf(mapper -> !mapper.path("name").asString().equals("groups"));
            client.withObject("/protocolMappers/0/config").put("access.token.claim", "false")
                    .put("userinfo.token.claim", "true");
            settings += """
                    roster.console.oidc.opaque-access-tokens: true
                    roster.security.oidc.opaque-access-tokens: true
                    roster.security.oidc.userinfo-uri: %s/protocol/openid-connect/userinfo
                    """.formatted(keycloak.issuer(realm));
        }
        keycloak.admin("POST", "", """
                {"realm": "%s", "enabled": true, "eventsEnabled": true,
                 "enabledEventTypes": ["REFRESH_TOKEN", "REFRESH_TOKEN_ERROR"],
                 "accessTokenLifespan": 20, "revokeRefreshToken": true, "refreshTokenMaxReuse": 0,
                 "groups": [{"name": "staff"}, {"name": "platform"}],
                 "users": [{"username": "eve", "enabled": true, "firstName": "Eve", "lastName": "Example",
                            "email": "eve@example.org", "groups": ["staff"],
                            "credentials": [{"type": "password", "value": "secret"}]}]}""".formatted(realm));
        keycloak.admin("POST", "/" + realm + "/clients", client.toString());
        eve = "/" + realm + "/users/" + keycloak.admin("GET", "/" + realm + "/users", "").at("/0/id").asString();
        Files.writeString(settings(), settings);
        server.start().awaitReady();
        String admin = server.issueToken(Role.ADMIN);
        createGroup("staff", "reader", admin);
        createGroup("platform", "admin", admin);
        browser = chromium.window(server.address(), true);
    }

    private Path settings() {
        return directory.resolve("keycloak.yaml");
    }

    /** Returns a block of the manual's section on Keycloak, with the addresses of this test. */
    private String recipe(String language) throws IOException {
        Matcher block = Pattern.compile("(?s)\n## Keycloak\n.*?```" + language + "\n(.*?)```")
                .matcher(Files.readString(Path.of("../docs/operating/single-sign-on.md")));
        assertThat(block.find()).isTrue();
        return block.group(1).replace("https://sso.example.org/realms/staff", keycloak.issuer(realm))
                .replace("https://roster.example.org:7400", server.address().toString()).replace("…", SECRET);
    }

    private void createGroup(String name, String role, String token) throws Exception {
        assertThat(call(api("/groups/" + name, token).header("Content-Type", "application/json")
                .PUT(BodyPublishers.ofString("{\"role\": \"" + role + "\"}"))).statusCode()).isBetween(200, 201);
    }

    private HttpResponse<String> identity(String token) throws Exception {
        return call(api("/identity", token));
    }

    private HttpRequest.Builder api(String path, String token) {
        return HttpRequest.newBuilder(server.address().resolve("/api/v1" + path)).header("Authorization",
                "Bearer " + token);
    }

    private HttpResponse<String> call(HttpRequest.Builder request) throws Exception {
        return http.send(request.timeout(PATIENCE).build(), BodyHandlers.ofString());
    }

    private void membership(String method, String group) throws Exception {
        String id = keycloak.admin("GET", "/" + realm + "/group-by-path/" + group, "").required("id").asString();
        keycloak.admin(method, eve + "/groups/" + id, "");
    }

    private JsonNode events(String type) throws Exception {
        return keycloak.admin("GET", "/" + realm + "/events?type=" + type, "");
    }

    private void signIn(URI console) {
        browser.open(console + "/console/account");
        browser.follow("Sign in with your organization");
        browser.page().fill("#username", "eve");
        browser.page().fill("#password", "secret");
        browser.page().click("#kc-login");
        browser.page().waitForURL(console + "/console/account");
        assertThat(browser.main().innerText()).contains("eve@sso", "Reader");
    }

    /** Signs out at the server's console, and checks both ends. */
    private void signOut() throws Exception {
        assertThat(openAccount(server.address())).isEqualTo("/console/account");
        assertThat(keycloak.admin("GET", eve + "/sessions", "")).hasSize(1);
        browser.page().click("details:has([data-sign-out]) > summary");
        browser.press("Sign out");
        browser.page().waitForURL(server.address() + "/console/sign-in?left");
        assertThat(keycloak.admin("GET", eve + "/sessions", "")).isEmpty();
        assertThat(openAccount(server.address())).isEqualTo("/console/sign-in");
    }

    /** Returns the path that the browser ends on. */
    private String openAccount(URI console) {
        browser.open(console + "/console/account");
        return URI.create(browser.page().url()).getPath();
    }

    /** Visits the consoles in turn until all show the role. None may ask for a sign-in meanwhile. */
    private void awaitRole(String role, URI... consoles) {
        eventually(() -> {
            List<String> shown = new ArrayList<>();
            for (URI console : consoles) {
                if (!openAccount(console).equals("/console/account")) {
                    throw new IllegalStateException("signed out at " + console + "\n" + server.logTail());
                }
                shown.add(browser.main().locator("dd").nth(1).innerText());
            }
            assertThat(shown).containsOnly(role);
        });
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().pollInSameThread().pollInterval(Duration.ofSeconds(2)).atMost(PATIENCE).untilAsserted(assertion);
    }
}
