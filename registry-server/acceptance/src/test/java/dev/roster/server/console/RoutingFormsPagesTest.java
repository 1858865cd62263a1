package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.config.ConfigItem;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The forms for a rollout and for a routing rule. */
class RoutingFormsPagesTest extends EditingTest {
    private static final String ITEM = "roster.routing.orders";
    private static final String TRAFFIC = "/services/orders/routing";
    private static final String CANARY = "/changes/rollout?service=orders";
    private static final String BY_TAG = "rules:\n  # for arm\n  - {when: {callers: web}, to: {tags: arm}} # keep\n";

    @BeforeEach
    void registerVersions() {
        register("orders", "a", ",\"version\":\"1.10\",\"tags\":[\"arm\"]");
        register("orders", "b", ",\"metadata\":{\"version\":\"<b>2\"}");
    }

    private String stored() {
        return read(send(here("/configs/" + ITEM)), ConfigItem.class).content();
    }

    @Test
    void startsACanaryOfARegisteredVersionFromTheList() {
        open("/changes");
        browser.click("Start a rollout");
        press("choose-service", Map.of("service", "orders"));
        assertThat(text("#versions")).contains("<b>2 (1 instance)", "1.10 (1 instance)");
        browser.press(browser.button("Add a step"), Map.of("version", "<b>2", "baseline", "1.10"));
        press("save", Map.of("percentage4", "80"));

        assertThat(browser.location()).endsWith(TRAFFIC);
        assertThat(browser.notice()).isEqualTo("Published: Start a canary of orders <b>2");
        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
            open(TRAFFIC);
            assertThat(text("#canary")).contains("Canary <b>2", "Step 1 of 4", "1.10");
        });
        browser.click("Start canary");
        assertThat(value("[name=percentage4]")).isEqualTo("80");
        press("remove");
        assertThat(stored()).isEqualTo("rules: []\n");
    }

    @Test
    void startsACanaryBeforeTheDeployment() {
        open("/changes/rollout?service=unborn");
        press("save", Map.of("other", "3.0"));
        assertThat(text("#hints")).contains("No healthy instance has version",
                ", so the canary waits for one. Use a version");
        press("save");

        assertThat(send(here("/configs/roster.routing.unborn")).body()).contains("version: '3.0'");
    }

    @Test
    void aChangeOfConfigurationBeginsInTheEditor() {
        open("/changes/rollout");
        press("choose-item", Map.of("item", "orders"));

        assertThat(value("[name=way][checked]")).isEqualTo("GRAY");
    }

    @Test
    void addsChangesAndRemovesARuleBesideOneThatItCannotShow() {
        publish(ITEM, BY_TAG);
        open(TRAFFIC);
        assertThat(text("#rules tbody a")).isEqualTo("Edit as text");
        browser.click("Add rule");
        press("save", Map.of("header", "X-Beta", "values", "yes, 1", "version1", "1.10", "percent1", "100"));
        assertThat(text("#rules")).contains("X-Beta: yes, 1 100% version=1.10");

        browser.click("Edit rule 2");
        press("save", Map.of("percent1", "2.5"));
        assertThat(text("#rules")).contains("X-Beta: yes, 1 2.5% version=1.10");

        browser.click("Edit rule 2");
        press("remove");
        assertThat(stored()).isEqualTo(BY_TAG);
    }

    @Test
    void requestsReviewWhereItIsRequired() {
        askForReview();
        browser = newBrowser().signIn(userWith("{\"role\":\"editor\"}"));
        open(CANARY);
        browser.press(browser.button("Request review"), Map.of("version", "1.10"));

        open(TRAFFIC);
        assertThat(text(".band")).contains("Start a canary of orders 1.10", "Not in effect yet");
        assertThat(send(here("/configs/" + ITEM)).statusCode()).isEqualTo(404);
        act(1, "approve");
        act(1, "publish");
        assertThat(stored()).contains("version: '1.10'");
    }

    @Test
    void warnsOnceOfAVersionWithoutInstances() {
        open(TRAFFIC + "/rule");
        press("save", Map.of("version3", "9", "percent3", "5"));
        assertThat(text("#hints")).contains("No healthy instance of orders matches version=9");

        press("save");
        assertThat(text("#rules")).contains("5% version=9");
        open(CANARY);
        assertThat(text("#invalid")).contains("A canary gets no requests");
    }

    @Test
    void changesNoRuleThatTheUserHasNotSeen() {
        publish(ITEM, "rules: [{to: {version: a}}]");
        open(TRAFFIC + "/rule?rule=1");
        replace("PUT", "/configs/" + ITEM, 1, "{" + document("rules: [{to: {version: b}}]") + "}");

        press("remove");

        assertThat(browser.notice()).contains("nothing was saved");
        assertThat(stored()).contains("version: b");
    }

    @ParameterizedTest
    @CsvSource({"percentage2,3,ascending", "interval,soon,'soon'", "min-calls,x,whole number", "other,3,Either",
            "baseline,1.10,different one", "sticky,a b,X-User-Id", "max-latency-ratio,0,factor"})
    void explainsBadInputAndKeepsIt(String field, String typed, String message) {
        open(CANARY);
        press("save", Map.of("version", "1.10", field, typed));

        assertThat(browser.status()).isEqualTo(400);
        assertThat(text("#invalid")).contains(message);
        assertThat(value("input[name=" + field + "], [name=" + field + "] [selected]")).isEqualTo(typed);
    }

    @Test
    void aReaderOfTheConfigurationAloneLearnsWhatIsMissing() {
        browser = newBrowser().signIn(userWith("{\"role\":\"reader\",\"kind\":\"items\",\"name\":\"orders\"}"));
        for (String tab : List.of(TRAFFIC, "/services/orders")) {
            open(tab);
            assertThat(text("main")).contains("You may not see the instances").doesNotContain("1.10");
        }
        open(CANARY);
        assertThat(browser.status()).isEqualTo(403);
    }
}
