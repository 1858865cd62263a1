package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CanaryPagesTest extends ConsoleTest {
    private static final String ORDERS = "/services/orders";

    @BeforeEach
    void startCanary() {
        register("orders", "a", "");
        publish("roster.routing.orders", "canary: {version: '<b>2'}");
        await().atMost(Duration.ofSeconds(60)).until(() -> send(here(ORDERS + "/canary")).statusCode() == 200);
    }

    @Test
    void showsOldBesideNewAndWhyTheCanaryWasRolledBack() {
        signInAsAdmin();
        assertThat(card("canary")).contains("Canary <b>2", "Step 1 of 3", ": 0% of requests", "The plan gives it 5%",
                "Waiting for calls", "Not judged: No healthy instance has version <b>2.");
        assertThat(card("calls")).isEmpty();
        call("PUT", ORDERS + "/instances/b",
                "{\"host\": \"127.0.0.1\", \"port\": 1, \"version\": \"<b>2\", \"ttl\": \"PT1H\"}");
        assertThat(card("canary")).contains(": 5% of requests").doesNotContain("The plan gives");

        call("POST", "/services/web/call-reports", """
                {"calls": [{"service": "orders", "latencies": [0, 0, 1900]},
                  {"service": "orders", "version": "<b>2", "errors": 20, "latencies": [0, 0, 0, 0, 100]}]}""");

        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> assertThat(card("canary"))
                .contains("Rolled back at step 1 of 3", ": 0% of requests", "error rate", "100 20 (20%) ≤ 4 ms",
                        "Failed: 20 of 100 requests failed, against 0 of 1900",
                        "Other versions 1,900 0 (0%)"));
        assertThat(card("calls")).contains("Errors, 0 to 20%", "No version 1,900");
        assertThat(browser.page().select("#calls figure:eq(1) .series-0").attr("d")).contains(" 0.0");
        assertThat(browser.page().select("#calls figure:eq(1) .series-1").attr("d")).contains(" 80.0");

        open(ORDERS);
        assertThat(browser.page().select("#verdict").text()).contains("1 of 2 receives traffic",
                "Routing sends no requests to 1 instance");

        open(ORDERS + "/routing");
        browser.press(browser.button("Restart at step 1"), Map.of());
        browser.press(browser.button("Promote to 100%…"), Map.of());
        assertThat(browser.page().select("#doubt").text()).contains("This version was rolled back before");
        browser.press(browser.button("Promote anyway"), Map.of());
        assertThat(card("canary")).contains("Promoted since", ": 100% of requests", "Decided by admin");
        open("/changes");
        assertThat(browser.page().select("#releases").text()).contains("Decided by admin");
    }

    @Test
    void whereReviewIsRequiredAnEditorMayRollBackButNotPromote() {
        send(json(here("/publish-rules").header("If-Match", "*"), "PUT", "{\"reviewRequired\":true}"));
        browser.signIn(userWith("{\"role\":\"editor\"}"));
        open(ORDERS + "/routing");

        assertThat(card("canary")).doesNotContain("Promote", "Next step now");
        browser.press(browser.button("Roll back…"), Map.of());
        browser.press(browser.button("Roll back version <b>2"), Map.of());
        assertThat(card("canary")).contains("Rolled back");
        assertThat(send(json(here("/configs/roster.routing.orders/check"), "POST",
                "{\"format\": \"yaml\", \"content\": \"canary: {version: '3', baseline: '<b>2'}\"}")).body())
                .contains("would get requests again");
    }

    @Test
    void aUserOnCallRollsBackWithAReason() {
        browser.signIn(userWith("{\"role\":\"reader\"},{\"role\":\"editor\",\"kind\":\"on_call\"}"));
        open(ORDERS + "/routing");
        assertThat(browser.page().select("#canary button").eachText()).containsExactly("Roll back…");

        browser.press(browser.button("Roll back…"), Map.of());
        browser.press(browser.button("Roll back version <b>2"), Map.of("comment", ""));
        assertThat(browser.status()).isEqualTo(400);
        browser.press(browser.button("Roll back version <b>2"), Map.of("comment", "checkout fails"));

        assertThat(card("canary")).contains("Rolled back").doesNotContain("Restart");
    }

    @Test
    void asksAgainIfTheVersionLosesItsInstanceBeforeThePromotion() {
        register("orders", "b", ",\"version\":\"<b>2\"");
        signInAsAdmin();
        open(ORDERS + "/routing");
        browser.press(browser.button("Promote to 100%…"), Map.of());
        call("DELETE", ORDERS + "/instances/b", "");

        browser.press(browser.button("Promote version <b>2"), Map.of());

        assertThat(browser.page().select("#doubt").text()).isEqualTo("No healthy instance has version <b>2.");
        assertThat(card("canary")).contains("Step 1 of 3");
    }

    @Test
    void isOnEveryOverviewWithItsPause() {
        signInAsAdmin();
        open(ORDERS + "/routing");
        browser.press(browser.button("Pause"), Map.of());

        assertThat(browser.page().select("#canary .card-head").text()).contains("Paused at step 1 of 3");
        assertThat(card("canary")).doesNotContain("Waiting for calls");
        for (String page : List.of("/console", "/console/ns/" + namespace,
                "/console/ns/" + namespace + "/apps/orders")) {
            browser.open(page);
            assertThat(browser.page().select("li.rollout:has(a[href*='/" + namespace + "/'])").text()).as(page)
                    .contains("orders <b>2 canary", "Paused at step 1 of 3");
        }
        assertThat(browser.link("1 pending change").attr("href")).isEqualTo("#under-way");
    }

    private String card(String id) {
        open(ORDERS + "/routing");
        return browser.page().select("#" + id).text();
    }
}
