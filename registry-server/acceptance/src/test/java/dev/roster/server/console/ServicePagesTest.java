package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.registry.Instance;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ServicePagesTest extends ConsoleTest {
    private static final String ORDERS = "/services/orders";

    @Test
    void saysWhatFailingInstancesShareAndDrainsThem() {
        register("orders", "orders-1", ",\"version\":\"1\"");
        registerFailing("orders-10");
        registerFailing("orders-9");
        signInAsAdmin();
        open(ORDERS + "?show=attention");

        assertThat(shown(".verdict"))
                .isEqualTo("1 of 3 receives traffic. 2 of 3 instances are down. Health check ready: 503 <b> "
                        + "Both run 2, and no other instance does.");
        assertThat(shown("tbody th")).isEqualTo("orders-9 orders-10");
        tickAllAndPress("Drain…");
        browser.press(browser.button("Drain 2 instances"), Map.of("reason", "bad build"));

        open(ORDERS + "?show=attention");
        assertThat(shown(".empty h2")).isEqualTo("No instance is down or has a warning");
        await().untilAsserted(() -> {
            open(ORDERS);
            assertThat(shown("#timeline li:first-child")).contains("orders-9", "orders-10",
                    "Draining by admin bad build");
        });
    }

    @Test
    void givesAReaderEachReasonAndNoButton() {
        register("orders", "a", "");
        register("orders", "b", "");
        register("orders", "c", "");
        register("orders", "d", ",\"status\":\"starting\"");
        registerFailing("e");
        call("PUT", ORDERS + "/instances/b/override", "{\"weight\":0.5,\"reason\":\"canary\"}");
        call("PUT", ORDERS + "/instances/c/override", "{\"status\":\"down\",\"reason\":\"ticket 4711\"}");
        browser.signIn(user("services-reader", "reader"));
        open(ORDERS);

        assertThat(browser.rows("table")).extracting(row -> row.get(1)).containsExactly("Down ready: 503 <b>",
                "Down by admin: ticket 4711", "Starting reported by the instance", "Up weight 0.5 set manually: canary",
                "Up");
        assertThat(browser.page().select("#instances button, #instances input, #rules a")).isEmpty();
        browser.click("b");
        assertThat(shown(".verdict")).contains("It receives 33.33 % of the traffic.");
        assertThat(browser.page().select("main form")).isEmpty();
    }

    @Test
    void explainsFlappingAndProtection() {
        call("PUT", ORDERS + "/definition",
                "{\"protectionThreshold\":1,\"flapping\":{\"changes\":2,\"quiet\":\"PT1H\"}}");
        register("orders", "a", "");
        register("orders", "b", "");
        registerFailing("c");
        call("PUT", ORDERS + "/instances/b/status", "{\"status\":\"down\"}");
        call("PUT", ORDERS + "/instances/b/status", "{\"status\":\"up\"}");
        signInAsAdmin();
        open(ORDERS);

        assertThat(shown(".verdict")).startsWith("2 of 3 receive traffic.");
        assertThat(browser.rows("table")).extracting(row -> row.get(2)).containsExactly(
                "Down flapping: 2 status changes, no traffic until stable",
                "Down ready: 503 <b> still receives traffic (protection threshold)", "Up");
    }

    @Test
    void showsAllOfAnInstanceAndEscapesWhatItSays() {
        registerFailing("a");
        call("PUT", ORDERS + "/instances/b",
                "{\"host\":\"::1\",\"port\":443,\"secure\":true,\"ttl\":\"PT1H\",\"zone\":\"<img src=x>\","
                        + "\"metadata\":{\"note\":\"<script>alert(1)</script>\"}}");
        signInAsAdmin();
        open(ORDERS + "?q=NOTE%3D");
        assertThat(shown("tbody th")).isEqualTo("b");
        assertThat(browser.page().select("main img")).isEmpty();

        browser.click("b");
        assertThat(shown("#registration")).contains("[::1]:443 TLS", "<img src=x>", "1 h without a heartbeat");
        assertThat(shown("#metadata dd")).isEqualTo("<script>alert(1)</script>");
        open(ORDERS + "/instances/a");
        assertThat(shown("#checks")).contains("ready Critical", "A report is valid for 1 h.", "503 <b>");
        assertThat(shown("#registration")).contains("never (persistent)");
    }

    @Test
    void cutsManyInstancesIntoPagesAndChoosesAcrossThem() {
        IntStream.rangeClosed(100, 200)
                .forEach(i -> register("orders", "orders-with-a-long-id-" + i, ",\"zone\":\"eu\""));
        register("orders", "other", "");
        signInAsAdmin();
        open(ORDERS);
        browser.click("eu 101");

        assertThat(browser.rows("table")).hasSize(100);
        browser.click("Next page");
        assertThat(shown("tbody th")).isEqualTo("orders-with-a-long-id-200");
        browser.click("Previous page");
        tickAllAndPress("Weight…");
        assertThat(browser.status()).isEqualTo(200);
        assertThat(shown("h1")).isEqualTo("Change the weight of 101 instances of orders?");
        open(ORDERS + "?page=99");
        assertThat(shown(".pager")).startsWith("Page 2 of 2");
        open(ORDERS + "?page=x");
        assertThat(browser.status()).isEqualTo(400);
    }

    @Test
    void leadsToItsConfigurationAndNamesTheVersionThatOnlyFailingInstancesRun() {
        register("orders", "a", "");
        registerFailing("b");
        publish("orders", "limit: 1");
        for (int version = 0; version < 2; version++) {
            call("PUT", "/config-reports/" + (version == 0 ? "a" : "b"),
                    "{\"items\":[{\"name\":\"orders\",\"fetchedVersion\":1,\"appliedVersion\":" + version + "}]}");
        }
        signInAsAdmin();
        open(ORDERS);

        assertThat(shown(".verdict")).contains("use version 1 of the configuration, and no other instance does.");
        assertThat(browser.page().select("#rail .list a").attr("href")).endsWith("/configs/orders");
        assertThat(browser.link("Effective configuration").attr("href")).endsWith("/effective?application=orders");
    }

    @Test
    void waitsForWhatIsNotThere() {
        signInAsAdmin();
        open(ORDERS + "/instances/a");
        assertThat(browser.status()).isEqualTo(404);

        browser.click("Instances of orders");
        assertThat(browser.status()).isEqualTo(200);
        assertThat(shown(".empty h2")).isEqualTo("No instance is registered");
        List<String> regions = browser.page().select("[data-live]").eachAttr("id");
        register("orders", "a", "");
        open(ORDERS);
        assertThat(browser.page().select("[data-live]").eachAttr("id")).isNotEmpty().isEqualTo(regions);
    }

    @Test
    void tellsWhoFollowsItAndHowFarTheyAre() throws Exception {
        register("checkout", "checkout-7", "");
        register("orders", "a", "");
        String revision = call("PUT", ORDERS + "/instances/b",
                "{\"host\":\"127.0.0.1\",\"port\":1,\"persistent\":true}")
                .headers().firstValue("Roster-Revision").orElseThrow();
        signInAsAdmin();
        open("/dependencies");
        assertThat(shown(".empty h2")).isEqualTo("No service in this environment has subscribers");
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpResponse<InputStream> stream = follow(client, ",\"subscriber\":\"checkout-7\"");
            try (InputStream _ = stream.body()) {
                awaitSubscriber("Behind nothing yet");
                send(json(
                        asAdmin("/api/v1/watch/" + stream.headers().firstValue("Roster-Watch").orElseThrow()
                                + "/acknowledgement"),
                        "PUT", "{\"revision\":" + revision + "}"));
                awaitSubscriber("Up to date");
                call("DELETE", ORDERS + "/instances/b", "");
                awaitSubscriber("Behind revision");

                browser.click("Service dependencies");
                assertThat(browser.rows("table")).containsExactly(List.of("checkout", "orders", "Up", "1"));
                assertThat(browser.page().select(".graph text").eachText()).containsExactly("orders", "Up", "checkout",
                        "Up");
                browser.click("checkout");
                assertThat(shown("#around")).isEqualTo("checkout has no subscribers and depends on 1 service");
                call("POST", "/services/checkout/call-reports",
                        "{\"calls\":[{\"service\":\"orders\",\"errors\":3,\"latencies\":[120]}]}");
                await().atMost(PATIENCE)
                        .untilAsserted(() -> assertThat(browser.open(browser.location()).select(".graph .rate").text())
                                .isEqualTo("120/min, 2.5% errors"));
                assertThat(browser.rows("table").getFirst()).contains("120/min, 2.5% errors");

                open(ORDERS + "/actions/done?do=drain&revision=" + revision + "&at=" + drain("a"));
                assertThat(shown(".verdict")).startsWith("Delivered");
                try (InputStream _ = follow(client, "").body()) {
                    await().untilAsserted(() -> assertThat(browser.open(browser.location()).select(".verdict").text())
                            .startsWith("Subscribers: 1 is up to date. 1 does not send acknowledgements"));
                }
            }
        }
    }

    private HttpResponse<InputStream> follow(HttpClient client, String more) throws Exception {
        String wanted = "{\"services\":[{\"name\":\"orders\",\"namespace\":\"" + namespace + "\"}]" + more + "}";
        return client.send(json(asAdmin("/api/v1/watch"), "POST", wanted).build(),
                HttpResponse.BodyHandlers.ofInputStream());
    }

    /** Returns when it was decided. */
    private Instant drain(String id) {
        call("PUT", ORDERS + "/instances/" + id + "/override", "{\"status\":\"draining\"}");
        return read(send(here(ORDERS + "/instances/" + id)), Instance.class).override().at();
    }

    private void awaitSubscriber(String progress) {
        await().untilAsserted(() -> {
            open(ORDERS + "/subscribers?q=CHECK");
            assertThat(shown("tbody")).startsWith("checkout-7 " + progress);
        });
    }

    private void registerFailing(String id) {
        register("orders", id,
                ",\"version\":\"2\",\"checks\":[{\"id\":\"ready\",\"ttl\":\"PT1H\",\"status\":\"passing\"}]");
        call("PUT", ORDERS + "/instances/" + id + "/checks/ready", "{\"status\":\"critical\",\"output\":\"503 <b>\"}");
    }

    private void tickAllAndPress(String button) {
        browser.page().select("[name=all]").attr("checked", "checked");
        browser.press(browser.button(button), Map.of());
    }

    private String shown(String selector) {
        return browser.page().select(selector).text();
    }
}
