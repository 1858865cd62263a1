package dev.roster.server.identity;

import static dev.roster.server.identity.LoginShell.find;
import static dev.roster.server.identity.ProviderServer.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The command line with a real provider and a real server. */
@Timeout(180)
class ProviderLoginTest {
    private static final String OIDC = "--roster.security.oidc.";
    private static final Duration LIFETIME = Duration.ofMinutes(5);
    private static final HttpClient BROWSER = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
            .cookieHandler(new CookieManager()).followRedirects(HttpClient.Redirect.NORMAL).build();

    @TempDir
    private static Path directory;
    private static TestProvider sso;
    private static ProviderServer server;

    private LoginShell shell;

    @BeforeAll
    static void start() {
        sso = TestProvider.begin();
        // Spring rejects the scope openid for device codes.
        server = server(directory, OIDC + "audience=roster,roster-cli", OIDC + "cli.client-id=roster-cli",
                OIDC + "cli.scope=profile", OIDC + "cli.authorization-parameters=access_type=offline");
        String csrf = find("name=\"_csrf\"[^>]*value=\"([^\"]*)", open(sso.issuer() + "/login").body());
        submit("/login", "username=eve&password=" + TestProvider.PASSWORD.replace(' ', '+') + "&_csrf=" + csrf);
    }

    private static ProviderServer server(Path data, String... settings) {
        var started = new ProviderServer(data, 0, Stream.concat(Stream.of(settings),
                Stream.of(OIDC + "issuer=" + sso.issuer(), "--roster.console.enabled=false")).toArray(String[]::new));
        assertThat(started.put("/api/v1/groups/platform", started.admin(), "{\"role\":\"editor\"}").statusCode())
                .isBetween(200, 201);
        return started;
    }

    @AfterAll
    static void stop() {
        server.close();
        sso.close();
    }

    @BeforeEach
    void openShell(@TempDir Path home) {
        shell = new LoginShell(home);
        sso.issueToCommandLineFor(LIFETIME);
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) {
        return BROWSER.sendAsync(request.timeout(PATIENCE).build(), BodyHandlers.ofString()).join();
    }

    private static HttpResponse<String> open(String address) {
        return send(HttpRequest.newBuilder(URI.create(address)));
    }

    private static void submit(String path, String form) {
        send(HttpRequest.newBuilder(URI.create(sso.issuer() + path))
                .header("Content-Type", "application/x-www-form-urlencoded").POST(BodyPublishers.ofString(form)));
    }

    private String inBrowser(String line) {
        shell.meanwhile
                .add(() -> assertThat(open(find("  (http\\S+)", shell.printed())).body()).contains("close this tab"));
        return shell.run(0, line);
    }

    private String login() {
        return inBrowser("login --sso --url=" + server.root());
    }

    private int redirect(String query) {
        String uri = URLDecoder.decode(find("redirect_uri=([^&]+)", shell.printed()), StandardCharsets.UTF_8);
        return open(uri + "?" + query.replace("STATE", find("state=([^&]+)", shell.printed()))).statusCode();
    }

    private String refreshToken() throws IOException {
        return find("\"refreshToken\" : \"([^\"]+)", Files.readString(shell.file()));
    }

    @Test
    void signsInWithABrowserAndRevokesAtLogout() throws IOException {
        shell.meanwhile.add(() -> assertThat(redirect("code=a&state=other")).isEqualTo(400));

        assertThat(login()).containsSubsequence("at " + sso.issuer(), "access_type=offline", "Signed in as eve@sso")
                .doesNotContain(refreshToken());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(shell.file()))).isEqualTo("rw-------");
        String copy = Files.readString(shell.file());
        shell.run(0, "config list");
        assertThat(shell.file()).hasContent(copy);

        assertThat(shell.run(0, "logout")).contains("revoked");
        assertThat(shell.file()).content().doesNotContainIgnoringCase("token");
        Files.writeString(shell.file(), copy);
        shell.advance(300);
        assertThat(shell.run(1, "config list")).contains("invalid_grant", "Sign in again with 'roster login default'");
        assertThat(inBrowser("login default")).contains("Signed in as eve@sso");
    }

    @Test
    void savesNothingUnlessTheBrowserSucceeds() {
        String line = "login --sso --url=" + server.root();
        shell.meanwhile.add(() -> redirect("state=STATE&error=access_denied&error_description=Not+assigned"));
        assertThat(shell.run(1, line)).contains("access_denied (Not assigned)");
        shell.meanwhile.add(() -> redirect("state=STATE&code=a&iss=other"));
        assertThat(shell.run(1, line)).contains("returned from other");
        shell.meanwhile.add(() -> shell.advance(601));
        assertThat(shell.run(1, line)).contains("use --device");
        assertThat(shell.file()).doesNotExist();
    }

    private void enterCode(String consent) {
        String code = find("the code (\\S+)", shell.printed());
        var page = open(find("open (\\S+)", shell.printed()) + "?user_code=" + code);
        submit(page.uri().getPath(), "client_id=roster-cli&user_code=" + code + consent + "&state="
                + URLEncoder.encode(find("name=\"state\" value=\"([^\"]+)", page.body()), StandardCharsets.UTF_8));
    }

    @Test
    void signsInWithADeviceCodeUnlessDenied() {
        String line = "login --device --url=" + server.root();
        shell.meanwhile.add(() -> enterCode(""));
        assertThat(shell.run(1, line)).contains("access_denied");

        shell.meanwhile.addAll(List.of(() -> {}, () -> enterCode("&scope=profile")));
        assertThat(shell.run(0, line)).contains("Signed in as eve@sso");
        shell.advance(300);
        shell.run(0, "config list");
    }

    @Test
    void parallelCommandsShareARotatingRefreshToken() throws IOException {
        login();
        for (int round = 0; round < 2; round++) {
            String before = refreshToken();
            shell.advance(300);

            Stream.of("config list", "context use default", "service list", "flag list", "change list")
                    .map(line -> shell.start(0, line)).toList().forEach(CompletableFuture::join);

            assertThat(refreshToken()).isNotEqualTo(before);
        }
    }

    @Test
    void aWatchOutlivesItsTokenAndEndsWithTheLogin() throws Exception {
        sso.issueToCommandLineFor(Duration.ofSeconds(6));
        login();
        asAdmin("key put banner", "first");
        var watch = shell.start(1, "key watch banner");
        Awaitility.await().atMost(PATIENCE).until(() -> shell.printed().contains("first"));
        String before = refreshToken();

        Awaitility.await().atMost(PATIENCE).until(() -> !refreshToken().equals(before));
        asAdmin("key put banner", "second");
        Awaitility.await().atMost(PATIENCE).until(() -> shell.printed().contains("second"));
        shell.run(0, "logout");

        assertThat(watch.get()).contains("was removed", "Sign in again");
    }

    @Test
    void pairsAnOpaqueAccessTokenWithItsIdentityToken(@TempDir Path data) throws IOException {
        try (var opaque = server(data, OIDC + "audience=roster", OIDC + "opaque-access-tokens=true",
                OIDC + "cli.client-id=desktop", OIDC + "cli.public-client-secret=desktop-secret")) {
            assertThat(inBrowser("login --sso --url=" + opaque.root())).contains("as eve@sso")
                    .doesNotContain("desktop-secret");
            String before = refreshToken();
            shell.advance(300);

            shell.run(0, "config list");

            assertThat(refreshToken()).isNotEqualTo(before);
        }
    }

    private static String asAdmin(String line, String... more) {
        return new LoginShell(directory).run(0,
                line + " --url=" + server.root() + " --password-file=" + directory.resolve("admin-password"), more);
    }

    @Test
    void anAdminOffboardsAnAccountWithAnOddName() {
        String name = "O'Neil, A+B #$|&@example.org";
        String account = name + "@sso";
        String bearer = "Bearer "
                + sso.token(Instant.now(), LIFETIME, claims -> claims.claim("preferred_username", name));
        for (String handle : List.of("a", "b")) {
            assertThat(send(HttpRequest.newBuilder(URI.create(server.root() + "/api/v1/console-session"))
                    .headers("Authorization", bearer, "Roster-Session", handle.repeat(43), "Content-Type",
                            "application/json")
                    .POST(BodyPublishers.ofString("{\"data\":\"c2Vzc2lvbg\"}"))).statusCode()).isEqualTo(201);
        }
        assertThat(asAdmin("account list", "--search=A+B #$|&")).hasLineCount(2).contains(account);
        assertThat(asAdmin("account show", account)).contains(sso.issuer(), "1234");

        String id = find("\"id\":\"([^\"]+)", asAdmin("account sessions --output=json", account));
        asAdmin("account end-session", id);
        assertThat(asAdmin("account sessions")).hasLineCount(2).contains(account).doesNotContain(id);
        asAdmin("account end-sessions", account);
        assertThat(asAdmin("account sessions")).hasLineCount(1);

        assertThat(asAdmin("account block --reason=Retired", account)).contains("by admin").doesNotContain("warning");
        assertThat(asAdmin("account blocks")).contains(account, "Retired");
        assertThat(server.get("/api/v1/identity", bearer).statusCode()).isEqualTo(401);
        asAdmin("account unblock", account);
        assertThat(server.get("/api/v1/identity", bearer).statusCode()).isEqualTo(200);
        assertThat(asAdmin("account block typo@sso")).contains("warning: No sign-in of typo@sso");
    }

    @Test
    void aBlockWarnsOfTheAccountsThatItLeavesOut() throws Exception {
        server.put("/api/v1/users/boss", server.admin(),
                "{\"role\":\"admin\",\"password\":\"" + TestProvider.PASSWORD + "\"}");
        for (String subject : List.of("first", "next")) {
            server.get("/api/v1/identity", "Bearer " + sso.token(Instant.now(), Duration.ofMinutes(5),
                    claims -> claims.subject(subject).claim("preferred_username", "boss")));
        }

        assertThat(asAdmin("account block boss@sso")).contains("given this name to boss+", "The local admin boss");
    }
}
