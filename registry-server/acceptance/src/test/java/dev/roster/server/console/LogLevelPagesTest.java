package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.logging.InstanceLogLevels;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LogLevelPagesTest extends ConsoleTest {
    private static final String INSTANCE = "/services/orders/instances/a";
    private static final String LEVELS = "/services/orders/log-levels";

    @Test
    void saysInEffectAndEndedOnlyWhenTheInstanceHasConfirmed() {
        registerWith("enabled");
        signInAsAdmin();
        open(INSTANCE);
        assertThat(card()).contains("No temporary log level is set");

        browser.click("Set log level…");
        browser.press(browser.button("Set level"), Map.of("logger", " com.shop ", "reason", "<b>ticket</b>"));
        assertThat(card()).contains("com.shop DEBUG Not confirmed", "On a. For 15 min", "Set by admin",
                "<b>ticket</b>");

        report("\"active\"");
        assertThat(card()).contains("In effect");

        browser.press(browser.page().selectFirst("#log-levels button"), Map.of());
        assertThat(card()).contains("Ending", "May still be in effect");

        report("\"ended\"");
        assertThat(card()).contains("No temporary log level is set");
    }

    @Test
    void showsWhyALevelFailed() {
        registerWith("enabled");
        call("POST", INSTANCE + "/log-levels", "{\"logger\":\"sql\",\"level\":\"TRACE\"}");
        signInAsAdmin();

        report("\"failed\",\"error\":\"No logging system\"");

        assertThat(card()).contains("Failed", "No logging system", "Remove").doesNotContain("For 15 min");
    }

    @Test
    void showsTheLevelsOfAnInstanceThatIsNoLongerRegistered() {
        registerWith("enabled");
        call("POST", INSTANCE + "/log-levels", "{\"logger\":\"sql\",\"level\":\"TRACE\"}");
        call("DELETE", INSTANCE, "");
        signInAsAdmin();

        report("\"active\"");
        assertThat(card()).contains("sql TRACE Not confirmed", "End now", "is not registered");

        report("\"ended\"");
        assertThat(card()).isEmpty();
    }

    @Test
    void keepsTheFormWhenTheLoggerIsInvalid() {
        registerWith("enabled");
        signInAsAdmin();
        open(LEVELS);

        browser.press(browser.button("Set level"), Map.of("logger", "com.shop.*", "level", "TRACE", "minutes", "60"));

        assertThat(browser.status()).isEqualTo(400);
        assertThat(browser.page().select("#logger-error").text()).contains("such as com.shop");
        assertThat(browser.page().select("#logger").val()).isEqualTo("com.shop.*");
        assertThat(browser.page().select("main option[selected]").eachAttr("value")).containsExactly("TRACE");
        assertThat(browser.page().select("#minutes").val()).isEqualTo("60");
    }

    @Test
    void saysWhyNoLevelCanBeSet() {
        browser.signIn(userWith("{\"role\":\"editor\"}"));
        Map.of("disabled", "has opted out", "", "client does not receive them").forEach((support, text) -> {
            registerWith(support);
            open(INSTANCE);
            assertThat(card()).contains(text).doesNotContain("Set log level");
        });

        registerWith("enabled");
        assertThat(send(json(here("/publish-rules").header("If-Match", "*"), "PUT", "{\"reviewRequired\":true}"))
                .statusCode()).isEqualTo(200);
        open(INSTANCE);
        assertThat(card()).contains("only its admins").doesNotContain("Set log level");
    }

    @Test
    void showsReadersNothing() {
        registerWith("enabled");
        call("POST", INSTANCE + "/log-levels", "{\"logger\":\"com.shop\",\"level\":\"TRACE\"}");
        browser.signIn(userWith("{\"role\":\"reader\"}"));

        open(INSTANCE);
        assertThat(browser.status()).isEqualTo(200);
        assertThat(browser.body()).doesNotContain("com.shop");
        open(LEVELS);
        assertThat(browser.status()).isEqualTo(403);
    }

    @Test
    void setsALevelForAllInstancesAndMarksItWhileItLasts() {
        registerWith("enabled");
        signInAsAdmin();
        open("/apps/orders");
        browser.click("Log levels");
        browser.press(browser.button("Set level"), Map.of("logger", "com.shop", "minutes", "10"));
        register("orders", "b", ",\"metadata\":{\"roster.log-levels\":\"enabled\"}");
        register("orders", "other-client", "");
        report("\"active\"");

        open("/services/orders");
        assertThat(browser.page().select("#instances tr:has(a[href=#log-levels]) th").eachText()).containsExactly("a",
                "b");
        for (String page : List.of("/console", "/console/ns/" + namespace,
                "/console/ns/" + namespace + "/apps/orders")) {
            browser.open(page);
            assertThat(browser.page().select("li.log-level:has(a[href*='/" + namespace + "/'])").text()).as(page)
                    .contains("com.shop DEBUG In effect", "On all instances. For 10 min", "Confirmed by 1 of 2");
        }
        browser.press(browser.page().selectFirst("li.log-level button"), Map.of());
        assertThat(browser.page().select("h1").text()).isEqualTo("orders");
        assertThat(browser.page().select("li.log-level").text()).contains("Ending");
        open("/activity");
        assertThat(browser.page().select("main").text()).contains("set to DEBUG on all instances for 10 min",
                "on all instances ended early");
    }

    private void registerWith(String support) {
        register("orders", "a", ",\"metadata\":{\"roster.log-levels\":\"" + support + "\"}");
    }

    /** Reports as the instance would, and opens its page. */
    private void report(String state) {
        String id = read(send(here(INSTANCE + "/log-levels")), InstanceLogLevels.class).levels().getFirst().id();
        call("PUT", INSTANCE + "/log-level-report", "{\"levels\":[{\"id\":\"" + id + "\",\"state\":" + state + "}]}");
        open(INSTANCE);
    }

    private String card() {
        return browser.page().select("#log-levels").text();
    }
}
