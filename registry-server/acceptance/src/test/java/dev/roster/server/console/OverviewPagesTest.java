package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class OverviewPagesTest extends ConsoleTest {

    @Test
    void saysHowAnEmptyNamespaceIsFilled() {
        signInAsAdmin();
        open("");

        assertThat(browser.page().select("h1").text()).isEqualTo(namespace + " is empty");
        assertThat(browser.link("Create an item").attr("href")).endsWith("/editor");
    }

    @Test
    void countsWhatThereIsAndTellsWhatChanged() {
        register("orders", "a", "");
        register("orders", "b", "");
        register("users", "a", "");
        publish("application", "a: 1\n");
        signInAsAdmin();
        open("");

        assertThat(browser.page().select("h1").text()).isEqualTo("Nothing needs attention");
        assertThat(browser.page().select(".rows dd").eachText()).containsExactly("2", "3 of 3 healthy", "1");
        assertThat(browser.page().select(".events").text()).contains("application was published as version 1 · admin");
        assertThat(browser.page().select(".nav .count")).isEmpty();
    }

    @Test
    void beginsWithWhatIsWrongAndWhy() {
        register("orders", "a", ",\"version\":\"1.0\"");
        register("orders", "b", ",\"version\":\"2.0\",\"status\":\"down\"");
        register("orders", "c", ",\"version\":\"2.0\",\"status\":\"down\"");
        signInAsAdmin();
        open("");

        assertThat(browser.page().select("h1").text()).isEqualTo("1 thing needs attention");
        assertThat(browser.page().select("tbody").text()).contains("Down: orders", "2 of 3", "Both run 2.0");
        assertThat(browser.link("See the 2 instances").attr("href")).endsWith("/services/orders?show=attention");
        assertThat(browser.open("/console/tokens").select(".nav .count").text()).isEqualTo("1 need attention");
    }

    @Test
    void listsTheWorstOfManyAndThoseOfOneOwner() {
        for (int i = 0; i < 23; i++) {
            call("PUT", "/services/gone-" + i + "/definition", "{\"owner\":\"" + (i < 2 ? "few" : "many") + "\"}");
        }
        signInAsAdmin();
        open("");
        assertThat(browser.page().select("tbody tr")).hasSize(20);
        assertThat(browser.page().select(".card-note").text()).startsWith("And 3 more.");

        assertThat(browser.click("few 2").select("h1").text()).isEqualTo("2 things need attention");
    }

    @Test
    void leadsToAnAuditLogThatTakesNoPreviewForAChange() {
        register("orders", "a", "");
        publish("orders", "a: 1\n");
        call("POST", "/instances/actions",
                "{\"action\":\"remove\",\"service\":\"orders\",\"ids\":[\"a\"],\"preview\":true}");
        call("POST", "/instances/actions", "{\"action\":\"remove\",\"service\":\"orders\",\"ids\":[\"a\"]}");
        signInAsAdmin();
        open("");

        assertThat(browser.link("Open the audit log").attr("href")).endsWith("/audit?namespace=" + namespace);
        Awaitility.await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(send(asAdmin("/api/v1/audit?namespace=" + namespace)).body())
                        .containsOnlyOnce("instance.bulk").doesNotContain("instance.preview"));
    }

    @Test
    void tellsNothingOfWhatSomebodyMayNotSee() {
        register("cart", "a", "");
        register("orders", "a", ",\"status\":\"down\"");
        publish("orders", "a: 1\n");
        browser.signIn(userWith("{\"role\":\"reader\",\"kind\":\"services\",\"name\":\"cart\"}"));
        open("");

        assertThat(browser.page().select("h1").text()).isEqualTo("Nothing needs attention");
        assertThat(browser.page().select("main").text()).doesNotContain("orders", "Cluster");
    }
}
