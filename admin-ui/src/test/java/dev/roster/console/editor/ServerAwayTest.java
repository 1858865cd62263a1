package dev.roster.console.editor;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.roster.console.ConsoleConfiguration;
import dev.roster.console.browser.Browser;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.security.autoconfigure.UserDetailsServiceAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.annotation.Import;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** The editor over a server that hangs up instead of answering, which a real one cannot be made to do at a chosen request. */
@SpringBootTest(classes = ServerAwayTest.Console.class, webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
@DirtiesContext
class ServerAwayTest {
    private static final String ITEM = """
            {"namespace": "default", "name": "orders", "format": "yaml", "content": "a: 1", "version": 1, "revision": 1,
            "contentHash": "0123456789ab", "publishedAt": "2026-11-21T09:00:00Z", "publishedBy": "orders-lead"}""";
    private static final String NO_GIT = """
            {"type": "https://roster.dev/problems/git-source-not-found", "title": "None", "status": 404, "detail": "None",
             "instance": "/git", "code": "git-source-not-found", "requestId": "1", "violations": []}""";
    private static final String POLICY = """
            {"automaticUndo": false, "minRequests": 0, "waitForCapacity": false, "manualPromotion": false,
             "deadline": "PT30M", "defaultSteps": [], "number": 0}""";

    private static final String IDENTITY = "{\"name\": \"orders-lead\", \"role\": \"editor\", \"everywhere\": \"editor\"}";

    /** By the last part of the path. All else is an empty list. */
    private static final Map<String, String> ANSWERS = Map.of("orders", ITEM, "1", ITEM, "rollback", ITEM,
            "git", NO_GIT,
            "environments",
            """
                    {"revision": 1, "items": [{"name": "default", "order": 0, "production": false, "copiesMayTake": []}]}""",
            "rollout-policy", POLICY,
            "permissions", """
                    {"identity": %s, "everywhere": ["read_all", "read_items", "edit_items"],
                     "somewhere": ["read_all", "read_items", "edit_items"], "granted": []}""".formatted(IDENTITY),
            "publish-rules", "{\"reviewRequired\": false, \"approvals\": 1, \"ownApproval\": false, \"number\": 0}",
            "clients",
            "{\"namespace\": \"default\", \"name\": \"orders\", \"version\": 1, \"clients\": 0, \"named\": [], \"complete\": true}",
            "check", "{\"publishable\": true, \"findings\": []}");

    private static HttpServer server;
    /** Method and last part of the path of the request that gets no answer. */
    private static volatile String unanswered = "";

    private Browser browser;

    @DynamicPropertySource
    static void start(DynamicPropertyRegistry registry) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/",
                ServerAwayTest::answer);
        server.start();
        registry.add("roster.console.server-url", () -> "http://127.0.0.1:" + server.getAddress().getPort());
    }

    @AfterAll
    static void stop() {
        server.stop(0);
    }

    @BeforeEach
    void edit(@LocalServerPort int port) {
        unanswered = "";
        browser = new Browser(port);
        browser.open("/console/ns/default/editor?item=orders");
        browser.press(browser.button("Continue without signing in"), Map.of());
        browser.press(browser.button("Check and compare"), Map.of("content", "a: 2", "comment", "why"));
    }

    @Test
    void keepsAllThatWasTypedAndGoesOnWhenTheServerIsBack() {
        unanswered = "GET orders";
        browser.press(browser.button("Save draft"), Map.of("way", "DRAFT"));
        assertKept("The server is unreachable.");

        unanswered = "";
        browser.press(browser.button("Check and compare"), Map.of());

        assertThat(browser.page().select("[name=way][checked]").val()).isEqualTo("DRAFT");
    }

    @Test
    void saysThatAPublicationMayHaveArrived() {
        unanswered = "PUT orders";

        browser.press(browser.button("Publish 1 changed line"), Map.of());

        assertKept("The server did not confirm");
    }

    @Test
    void knowsThatACheckChangedNothing() {
        unanswered = "POST check";

        browser.press(browser.button("Check and compare"), Map.of());

        assertKept("The server is unreachable.");
    }

    @Test
    void saysThatARollbackMayHaveArrived() {
        browser.open("/console/ns/default/configs/orders/rollback?to=1");
        unanswered = "POST rollback";

        browser.press(browser.button("Roll back to version 1"), Map.of());

        assertThat(browser.status()).isEqualTo(503);
        assertThat(browser.page().select("h1").text()).isEqualTo("The server did not confirm");
    }

    private void assertKept(String alert) {
        assertThat(browser.status()).isEqualTo(503);
        assertThat(browser.page().select("[role=alert]").text()).startsWith(alert);
        assertThat(browser.page().select("#content").text()).isEqualTo("a: 2");
        assertThat(browser.page().select("#comment").val()).isEqualTo("why");
    }

    private static void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String last = exchange.getRequestURI().getPath().replaceFirst(".*/", "");
            if (!unanswered.equals(exchange.getRequestMethod() + " " + last)) {
                byte[] body = ANSWERS
                        .getOrDefault(last, last.equals("identity") ? IDENTITY : "{\"revision\": 1, \"items\": []}")
                        .getBytes(StandardCharsets.UTF_8);
                boolean found = !last.equals("git");
                exchange.getResponseHeaders().set("Content-Type",
                        found ? "application/json" : "application/problem+json");
                exchange.sendResponseHeaders(found ? 200 : 404, body.length);
                exchange.getResponseBody().write(body);
            }
        }
    }

    @EnableAutoConfiguration(exclude = UserDetailsServiceAutoConfiguration.class)
    @Import(ConsoleConfiguration.class)
    static class Console {}
}
