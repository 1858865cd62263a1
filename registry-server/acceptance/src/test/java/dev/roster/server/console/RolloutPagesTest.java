package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RolloutPagesTest extends ConsoleTest {

    @BeforeEach
    void setPlan() {
        publish("orders", "size: 1");
        publish("stock", "size: 1");
        call("PUT", "/rollout-policy", "{\"defaultSteps\": [{\"percentage\": 10}]}");
        signInAsAdmin();
    }

    @Test
    void oneListHasAStagedPublicationAndACanary() {
        assertThat(send(json(here("/configs/orders").header("If-Match", "*"), "PUT",
                "{\"format\": \"yaml\", \"content\": \"size: 2\"}")).body()).contains("\"staged\":true");
        publish("roster.routing.web", "canary: {version: '2.0'}");

        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
            open("/changes");
            assertThat(browser.page().select("#releases").text()).contains("web 2.0 canary Step 1 of 3",
                    "No healthy instance has version 2.0", "orders 2 gray release", "Not judged: No client reports");
        });
        assertThat(send(here("/configs/orders")).body()).contains("size: 1");
    }

    @Test
    void theItemsOfOneChangeAreAbortedTogether() {
        call("POST", "/config-changes", """
                {"changes": [{"action": "publish", "name": "orders", "expectedVersion": 1, "format": "yaml", "content": "size: 2"},
                  {"action": "delete", "name": "stock", "expectedVersion": 1}]}""");
        open("/releases/orders/2");
        assertThat(browser.page().select("#together a").text()).isEqualTo("stock");

        call("POST", "/configs/orders/gray-releases/2/actions", "{\"action\": \"abort\"}");

        assertThat(send(here("/configs/stock/gray-releases/2")).body()).contains("\"together\":[\"orders\"]");
        assertThat(send(here("/rollouts")).body()).contains("\"active\":0");
        assertThat(send(here("/configs/stock")).body()).contains("size: 1");
        open("/changes");
        assertThat(browser.page().select("#releases .words").eachText()).hasSize(2)
                .allMatch(verdict -> verdict.startsWith("Decided by admin."));
    }

    @Test
    void anImportReportsThatItIsStaged() {
        String target = namespace;
        namespace = target + "-source";
        publish("orders", "size: 2");
        namespace = target;
        open("/imports/preview?copy=" + target + "-source");

        browser.press(browser.page().selectFirst("[value=publish]"), Map.of("conflict", "NEW_VERSION"));

        assertThat(browser.notice()).contains("The default plan releases this import in steps", "1 updated");
        assertThat(browser.page().select("#releases").text()).contains("orders 2 gray release");
    }

    @Test
    void aQueryNeedsPrometheus() {
        assertThat(
                send(json(here("/rollout-policy").header("If-Match", "*"), "PUT", "{\"query\": \"up == 0\"}")).body())
                .contains("roster.rollout.prometheus.url is not set");
    }

    @Test
    void aFlagIsEnabledInStepsAndDisabledAtOnce() {
        publish("roster.flags.orders", "flags: {beta: {state: ENABLED, variants: {a: 1}, defaultVariant: a}}");
        String state = "/flag-sets/orders/flags/beta/state";
        call("PUT", state, "{\"enabled\": false}");

        assertThat(send(json(here(state), "PUT", "{\"enabled\": true}")).headers().firstValue("Roster-Gray-Release"))
                .contains("3");
        assertThat(send(here("/configs/roster.flags.orders")).body()).contains("DISABLED");
    }

    @Test
    void theCheckWarnsOfAFlagThatChangesItsType() {
        String set = "flags: {beta: {state: ENABLED, variants: {a: %s}, defaultVariant: a}}";
        publish("roster.flags.orders", set.formatted("true"));

        assertThat(call("POST", "/configs/roster.flags.orders/check",
                "{\"format\": \"yaml\", \"content\": \"" + set.formatted("'true'") + "\"}").body())
                .contains("changes its type from boolean to string");
    }
}
