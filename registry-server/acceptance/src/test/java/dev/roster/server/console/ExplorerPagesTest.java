package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ExplorerPagesTest extends ConsoleTest {

    @Test
    void findsAnOperationAndFollowsItsSchemas() {
        signInAsAdmin().open("/console/api?q=register+instance+put");
        browser.click("Register an instance, or replace it");

        assertThat(browser.page().select("#body").text()).contains("\"host\": ");
        assertThat(browser.page().getElementById("path.service").val()).as("the target of a write").isEmpty();
        assertThat(browser.header("Content-Security-Policy")).contains("default-src 'none'").doesNotContain("unsafe");

        browser.open("/console/api/schemas/Instance");
        assertThat(browser.click("Check[]").select("h1").text()).isEqualTo("Check");
    }

    @Test
    void showsEveryOperation() {
        List<String> links = signInAsAdmin().open("/console/api").select(".operations a").eachAttr("href");

        assertThat(links).hasSizeGreaterThan(200).allSatisfy(
                link -> assertThat(browser.open(link).select("#request, .responses")).as(link).hasSize(2));
    }

    @Test
    void writesAsTheSignedInUser() {
        String user = user(namespace + "-editor", "editor");
        browser.signIn(user);
        Map<String, String> form = Map.of("path.item", "orders", "header.If-None-Match", "*", "body",
                "{\"format\": \"yaml\", \"content\": \"a: <b>茶</b>\"}");

        assertThat(explore("publishConfig", form)).contains("Response 201");
        assertThat(explore("publishConfig", form)).contains("Response 412", "version-mismatch");
        assertThat(explore("getConfig", Map.of("path.item", "orders"))).contains("a: <b>茶</b>", user)
                .containsIgnoringCase("etag");
    }

    @Test
    void hasNoMorePermissionsThanTheUser() {
        publish("orders", "a: 1");
        browser.signIn(user(namespace + "-reader", "reader"));

        assertThat(explore("deleteConfig", Map.of("path.item", "orders", "header.If-Match", "*")))
                .contains("Response 403", "forbidden");
        browser.post("/console/api/getIdentity", Map.of("_csrf", browser.page().select("#request [name=_csrf]").val(),
                "send", "true", "header.Authorization", "Bearer other"));
        assertThat(browser.page().select("#response").text()).as("undocumented headers are ignored")
                .contains("Response 200", namespace + "-reader");
    }

    @Test
    void repeatsTheValuesOfAList() {
        register("orders", "both", ",\"tags\":[\"a\",\"b\"]");
        register("orders", "single", ",\"tags\":[\"a\"]");
        signInAsAdmin();

        assertThat(explore("getService", Map.of("path.service", "orders", "query.tag", "a, b"))).contains("both")
                .doesNotContain("single");
    }

    @Test
    void allowsSlashesOnlyInKeys() {
        publish("orders", "a: 1");
        signInAsAdmin();

        assertThat(explore("getKey", Map.of("path.path", "a/b"))).contains("key-not-found");
        assertThat(explore("getConfig", Map.of("path.item", "orders/versions"))).contains("Response 400");
    }

    @Test
    void marksValuesThatNoRequestCanCarry() {
        signInAsAdmin();

        assertThat(explore("getConfig", Map.of("path.item", "..", "header.If-None-Match", "茶"))).isEmpty();
        assertThat(browser.page().select(".field-error")).hasSize(2);
    }

    @Test
    void truncatesALargeResponse() {
        publish("large", "a: " + "x".repeat(400_000));
        signInAsAdmin();

        assertThat(explore("getConfig", Map.of("path.item", "large"))).contains("Only the first 256 KiB")
                .hasSizeLessThan(270_000);
    }

    @Test
    void showsCurlWithoutSending() {
        signInAsAdmin().open("/console/api/publishConfig");
        browser.press(browser.button("Show as curl"), Map.of("path.namespace", namespace, "path.item", "orders", "body",
                "{\"format\":\"text\",\"content\":\"it's\"}"));

        assertThat(browser.page().select("#curl").text()).contains("curl -X PUT", "$TOKEN", "it'\\''s",
                "/api/v1/namespaces/" + namespace + "/configs/orders'");
        assertThat(send(here("/configs/orders")).statusCode()).isEqualTo(404);
    }

    @Test
    void neverSendsStreamsFilesOrConsoleSessions() {
        signInAsAdmin();
        for (String operation : List.of("watch", "backUp", "inspectBackup", "getConsoleSession")) {
            String page = "/console/api/" + operation;
            String token = browser.open(page).select("#request [name=_csrf]").val();
            browser.post(page, Map.of("_csrf", token, "send", "true", "header.Roster-Session", "x"));

            assertThat(browser.page().select("#curl, #response").eachAttr("id")).as(operation).containsExactly("curl");
        }
    }

    private String explore(String operation, Map<String, String> values) {
        Map<String, String> form = new LinkedHashMap<>(values);
        form.put("path.namespace", namespace);
        browser.open("/console/api/" + operation);
        return browser.press(browser.button("Send request"), form).select("#response").text();
    }
}
