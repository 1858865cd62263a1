package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.jsoup.select.Elements;
import org.junit.jupiter.api.Test;

/** The home page, and the frame around an application. */
class ApplicationPagesTest extends ChangesTest {

    @Test
    void rowsAreApplicationsAndColumnsAreEnvironmentsInTheirOrder() {
        String name = namespace + "x";
        for (String stage : List.of("prod", "dev", "staging")) {
            namespace = name + "-" + stage;
            register(name, "1", ",\"version\":\"<b>" + stage + "\"");
        }
        publish(name + "-eu", "a: 1");
        publish(name + "batch", "a: 1");
        publish(name + "batch-eu", "a: 1");
        publish("application-" + name, "a: 1");
        change("POST", "/configs/" + name + "-eu/gray-releases", 1,
                "{'format': 'yaml', 'content': 'a: 2', 'steps': [{'percentage': 50, 'bake': 'PT1H'}]}");
        signInAsAdmin().open("/console?q=" + name);

        assertThat(browser.page().select("#applications thead th").eachText()).containsExactly("Application",
                name + "-dev", name + "-staging", name + "-prod");
        assertThat(browser.page().select("#applications tbody tr").eachText()).containsExactly(
                name + " 1 of 1 up <b>dev 1 of 1 up <b>staging 1 pending change 1 of 1 up <b>prod",
                name + "batch No instances to show");
        assertThat(shown("th.production")).isEqualTo(name + "-prod");

        open("/apps/" + name + "/activity");
        assertThat(browser.page().select("body.production")).isEmpty();
        browser.open(browser.page().select(".context .choice a").last().attr("href"));
        assertThat(browser.page().select("body.production h1").text()).isEqualTo("Activity of " + name);
    }

    @Test
    void theNavigationHasSevenEntriesAndTheSwitcherKeepsTheItem() {
        publish("orders", "a: 1");
        signInAsAdmin();
        open("/configs/orders/versions/1");

        assertThat(browser.page().select(".nav a").eachText()).containsExactly("Applications", "Configuration",
                "Feature flags", "Changes", "Activity", "Data", "Administration");
        assertThat(browser.page().select(".switcher a[aria-current]").attr("href"))
                .isEqualTo("/console/ns/" + namespace + "/configs/orders");
        open("/administration");
        assertThat(shown("a")).contains("Policies", "Users", "Cluster").doesNotContain("Data centers");
    }

    @Test
    void anOwnerOpensEveryTabAndSeesNothingOfAnotherApplication() {
        publish("orders", "a: 1");
        register("payments", "1", "");
        publish("payments", "iban: first");
        change("PUT", "/configs/payments", 1, "{'format': 'yaml', 'content': 'iban: second'}");
        browser.signIn(userWith("{\"role\":\"editor\",\"kind\":\"owner\",\"name\":\"orders\"}"));
        open("/apps/orders");
        Elements tabs = browser.page().select(".context-tabs a");
        assertThat(tabs.eachText()).containsExactly("Overview", "Configuration", "Flags", "Traffic", "Instances",
                "Log levels",
                "Activity", "Access");

        Stream.concat(tabs.eachAttr("href").stream(), Stream.of("/console", "/console/ns/" + namespace + "/activity"))
                .forEach(path -> {
                    browser.open(path);
                    assertThat(browser.status()).as(path).isEqualTo(200);
                    assertThat(browser.page().html()).as(path).contains("orders").doesNotContain("payments", "iban");
                });
        for (String path : List.of("/apps/payments", "/apps/payments/activity", "/undo?item=payments&version=2",
                "/undo?at=2020-01-01T00:00",
                "/undo?from=payments&at=2020-01-01T00:00")) {
            open(path);
            assertThat(browser.status()).as(path).isEqualTo(403);
            assertThat(browser.page().html()).doesNotContain("iban");
        }
    }

    @Test
    void aVersionInTheMetadataIsShownAndProposedAsTheCanary() {
        register("orders", "1", ",\"metadata\":{\"version\":\"1.0\"}");
        register("orders", "2", ",\"metadata\":{\"version\":\"2.0\"}");
        signInAsAdmin();
        open("/apps/orders");
        assertThat(shown(".verdict")).isEqualTo("2 of 2 up · 1.0, 2.0");
        browser.click("Traffic");
        assertThat(browser.click("Start canary").select("[name=version][checked]").val()).isEqualTo("2.0");
    }

    @Test
    void requiredReviewLeadsToTheGrantForUsersOnCall() {
        requireApprovals(1);
        signInAsAdmin();
        open("/rules");
        assertThat(browser.click("Put a user on call").select("main option[selected]").eachAttr("value"))
                .contains("EDITOR", "ON_CALL");
    }
}
