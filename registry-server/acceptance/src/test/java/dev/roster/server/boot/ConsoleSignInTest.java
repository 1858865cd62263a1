package dev.roster.server.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.ServerTest;
import java.net.CookieManager;
import java.net.InetAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** What browsers do in the console counts for their address, and nobody else can claim one. */
class ConsoleSignInTest extends ServerTest {
    private static final Pattern CSRF = Pattern.compile("name=\"_csrf\"[^>]*value=\"([^\"]*)\"");
    private static final String PASSWORD = "correct horse battery";

    @Test
    void countsForTheAddressOfTheBrowser() throws Exception {
        user("console-late");
        HttpClient stranger = browser("127.0.0.2");

        assertThat(signIn(stranger, "console-nobody", "wrong").statusCode()).isEqualTo(401);
        assertThat(signIn(browser("127.0.0.3"), "console-late", PASSWORD).statusCode()).isEqualTo(302);

        assertThat(audited("user=console-nobody")).contains("\"address\":\"127.0.0.2\"");
        assertThat(audited("user=console-late&action=token.issue")).contains("\"address\":\"127.0.0.3\"");
    }

    @Test
    void believesNobodyElseWhoNamesAnAddress() {
        for (String value : new String[]{"203.0.113.9", "0".repeat(64) + " 203.0.113.9", ""}) {
            assertThat(send(as(get("/api/v1/identity"), "console-liar", PASSWORD).header("Roster-Browser", value)
                    .header("X-Forwarded-For", "203.0.113.9")).statusCode()).isEqualTo(401);
        }

        assertThat(audited("user=console-liar")).contains("\"address\":\"127.0.0.1\"")
                .doesNotContain("203.0.113.9");
    }

    @Test
    void refusesFormsOfPagesOnOtherPortsOfTheMachine() throws Exception {
        HttpRequest.Builder form = HttpRequest.newBuilder(URI.create("http://localhost:" + port() + "/console/sign-in"))
                .header("Sec-Fetch-Site", "same-site").header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString("username=admin"));

        assertThat(send(form).statusCode()).isEqualTo(403);
    }

    private String audited(String query) {
        String path = "/api/v1/audit?" + query;
        Awaitility.await("entries come a moment later").atMost(PATIENCE)
                .until(() -> send(asAdmin(path)).body().contains("\"hash\""));
        return send(asAdmin(path)).body();
    }

    private void user(String name) {
        assertThat(send(json(asAdmin("/api/v1/users/" + name), "PUT",
                "{\"role\":\"editor\",\"password\":\"" + PASSWORD + "\"}")).statusCode()).isEqualTo(201);
    }

    private static HttpClient browser(String address) throws Exception {
        return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).cookieHandler(new CookieManager())
                .localAddress(InetAddress.getByName(address)).build();
    }

    private HttpResponse<String> signIn(HttpClient browser, String user, String password) throws Exception {
        URI page = URI.create("http://127.0.0.1:" + port() + "/console/sign-in");
        Matcher token = CSRF.matcher(
                browser.send(HttpRequest.newBuilder(page).build(), BodyHandlers.ofString()).body());
        assertThat(token.find()).isTrue();
        String form = "username=" + user + "&password=" + URLEncoder.encode(password, StandardCharsets.UTF_8)
                + "&_csrf=" + URLEncoder.encode(token.group(1), StandardCharsets.UTF_8);
        return browser.send(
                HttpRequest.newBuilder(page).header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(BodyPublishers.ofString(form)).build(),
                BodyHandlers.ofString());
    }
}
