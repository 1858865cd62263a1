package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class UnhealthyPagesTest extends ConsoleTest {
    private static final String REPORT = """
            {"registration": {"host": "127.0.0.1", "port": 8080, "ttl": "PT10M"},
             "failing": [{"name": "db", "message": "refused for password=hunter2"}]}""";

    @Test
    void showsAnUnhealthyInstanceWithMessagesForEditorsOnly() {
        call("PUT", "/services/orders/definition", "{\"protectionThreshold\":1}");
        call("PUT", "/services/orders/instances/a/unhealthy", REPORT);
        signInAsAdmin();

        open("");
        assertThat(text("h1")).isEqualTo("1 thing needs attention");
        open("/services/orders");
        assertThat(text("#verdict")).contains("1 of 1 receives traffic", "No instance is healthy", "Health check db");
        assertThat(text("#instances")).contains("Down db: refused for password=***");
        assertThat(text("#shared-failure")).contains("these health indicators fail: db", "Callers still get");
        open("/services/orders/instances/a");
        assertThat(text(".verdict")).contains("It receives traffic because no instance of the service is healthy.");
        assertThat(text("#failing")).isEqualTo("Failing health indicators db refused for password=***");

        browser = newBrowser().signIn(user(namespace + "-reader", "reader"));
        open("/services/orders/instances/a");
        assertThat(text("#failing")).endsWith("db Only editors of this service see the reasons.");
        assertThat(browser.body()).doesNotContain("refused");
    }

    @Test
    void aLostServiceNeedsAttentionUntilItIsRetired() {
        call("PUT", "/services/orders/instances/a/unhealthy", REPORT);
        call("DELETE", "/services/orders/instances/a", "");
        call("PUT", "/services/orders/instances/b", "{\"host\":\"127.0.0.1\",\"port\":8080,\"ttl\":\"PT1S\"}");
        signInAsAdmin();

        Awaitility.await().atMost(PATIENCE).pollInSameThread().untilAsserted(() -> {
            open("/services/orders");
            assertThat(text("#timeline")).contains("b crashed or became unreachable", "a stopped or was removed",
                    "a registered Down unhealthy: db");
        });
        assertThat(text("#verdict"))
                .isEqualTo("The service has lost its last instance, which crashed or became unreachable.");
        open("");
        assertThat(text("main")).contains("1 thing needs attention", "had 1 instance crash or become unreachable",
                "had 1 instance stopped or removed");

        open("/services/orders");
        register("orders", "c", "");
        browser.submit("#retire", Map.of());
        browser.follow();
        assertThat(browser.notice()).contains("orders has instances again");

        call("DELETE", "/services/orders/instances/c", "");
        open("/services/orders");
        browser.submit("#retire", Map.of());
        browser.follow();
        assertThat(browser.notice()).contains("orders is retired.");
        assertThat(text("main h2")).isEqualTo("No service has registered here yet");
    }

    private String text(String selector) {
        return browser.page().select(selector).text();
    }
}
