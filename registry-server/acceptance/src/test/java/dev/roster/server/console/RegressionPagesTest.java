package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The test reports served requests as a starter would. */
class RegressionPagesTest extends ConsoleTest {

    @BeforeEach
    void serveWithoutErrors() {
        publish("orders", "size: 10");
        signInAsAdmin();
    }

    @Test
    void bothOverviewsNameThePublicationThatWasUndone() {
        call("PUT", "/rollout-policy", "{\"automaticUndo\": true}");
        report(1, 0);
        change("PUT", "/configs/orders", "");

        reportUntil("", "after size changed from 10 to 0. It was undone automatically.", false);
        assertThat(browser.page().text()).contains("1 thing needs attention");
        assertThat(send(here("/configs/orders")).body()).contains("size: 10", "\"version\":3");
        assertThat(send(withToken(get("/api/v1/overview?contains=" + namespace), adminToken())).body())
                .contains("\"undone\":true", "against 0 of 500 before");
    }

    @Test
    void aGrayReleaseIsNotJudgedWithoutRequestsAndSaysWhyItWasRolledBack() {
        change("POST", "/configs/orders/gray-releases", ", \"steps\": [{\"percentage\": 50, \"bake\": \"PT1H\"}]");
        open("/releases/orders/2");
        assertThat(browser.page().select("#analysis").text())
                .isEqualTo("Not judged: No client reports on this item, so the bake time alone decides.");

        reportUntil("/releases/orders/2", "it failed the analysis", true);

        assertThat(browser.page().text()).contains("on the other instances (service orders)");

        open("");
        assertThat(browser.page().text()).contains("The gray release of version 2 was rolled back automatically.");
        change("PUT", "/configs/orders", "");
        open("");
        assertThat(browser.page().text())
                .doesNotContain("The gray release of version 2 was rolled back automatically.");
    }

    @Test
    void aGrayReleaseWhoseInstanceIsGoneNeedsAttention() {
        call("PUT", "/rollout-policy", "{\"defaultSteps\": [{\"percentage\": 60, \"bake\": \"PT1H\"}]}");
        for (String id : List.of("one", "other", "two")) {
            register("orders", id, "");
            call("PUT", "/config-reports/" + id, """
                    {"application": "orders", "service": "orders", "instance": "%s",
                      "items": [{"name": "orders", "fetchedVersion": 1, "appliedVersion": 1}]}""".formatted(id));
        }
        change("PUT", "/configs/orders", "");
        // The last instance by name is spared.
        await().atMost(Duration.ofSeconds(60)).untilAsserted(
                () -> assertThat(send(here("/configs/orders?instance=one")).body())
                        .contains("size: 0"));
        open("");
        assertThat(browser.page().text()).contains("Nothing needs attention");

        call("DELETE", "/services/orders/instances/one", "");
        call("DELETE", "/services/orders/instances/other", "");

        open("");
        assertThat(browser.page().text()).contains("The gray release of version 2 cannot advance");
    }

    private void change(String method, String path, String more) {
        assertThat(send(json(here(path).header("If-Match", "\"1\""), method,
                "{\"format\": \"yaml\", \"content\": \"size: 0\"" + more + "}")).statusCode()).isLessThan(300);
    }

    private void reportUntil(String page, String text, boolean withOthers) {
        await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(500)).untilAsserted(() -> {
            if (withOthers) {
                report(1, 0);
            }
            report(2, 500);
            open(page);
            assertThat(browser.page().text()).contains(text);
        });
    }

    private void report(int version, int errors) {
        call("POST", "/services/orders/request-reports", """
                {"instance": "orders-%2$d", "items": {"%1$s/orders": %2$d}, "changed": ["%1$s/orders"], "period": "PT1S",
                  "errors": %3$d, "latencies": [500]}""".formatted(namespace, version, errors));
    }
}
