package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.environment.Environment;
import dev.roster.api.environment.Environment.Extra;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EnvironmentPagesTest extends ConsoleTest {

    private static final String FORM = "#environment";

    @Test
    void aTypoCreatesNothingUntilTheUserSaysSo() {
        String typo = namespace + "-typo";
        signInAsAdmin().open("/console");
        browser.press(browser.button("Go"), Map.of("name", typo));
        assertThat(browser.status()).isEqualTo(404);
        assertThat(browser.page().select(".switcher").text()).doesNotContain(typo);

        browser.post("/console/ns/" + typo + "/editor", Map.of("_csrf", browser.page().select("[name=_csrf]").val(),
                "item", "orders", "format", "YAML", "content", "a: 1", "base", "0"));
        assertThat(browser.page().select("h1").text()).isEqualTo("No such environment");
        assertThat(status(typo)).isEqualTo(404);

        browser.click("Create " + typo + "…");
        assertThat(status(typo)).isEqualTo(404);
        browser.submit(FORM, Map.of("order", "7", "days", "3"));
        assertThat(browser.location()).isEqualTo("/console/ns/" + typo);
        assertThat(stored(typo).order()).isEqualTo(7);
        assertThat(stored(typo).expiresAt()).isNotNull();

        browser.open("/console/namespaces/new");
        browser.submit(FORM, Map.of("name", typo, "order", "8"));
        assertThat(browser.page().select("#name-error").text()).contains("already exists");
        assertThat(stored(typo).order()).isEqualTo(7);
    }

    @Test
    void orderAndProductionComeFromTheRecordAndNotFromTheName() {
        String first = namespace + "-x-prod";
        String last = namespace + "-x-dev";
        signInAsAdmin();
        for (String name : List.of(first, last)) {
            browser.open("/console/namespaces/new");
            browser.submit(FORM, Map.of("name", name, "order", "1"));
        }
        browser.open("/console/namespaces/" + last + "/settings");
        browser.submit(FORM, Map.of("order", "2", "production", "true", "extras", "GRANTS"));

        assertThat(stored(last).copiesMayTake()).containsExactly(Extra.GRANTS);
        assertThat(browser.open("/console/namespaces?q=" + namespace + "-x").select("#namespaces tbody th").eachText())
                .containsExactly(first, last + " Production");
        assertThat(browser.open("/console/ns/" + first).select("body.production")).isEmpty();
        assertThat(browser.open("/console/ns/" + last + "/apps/orders").select("body.production .context .choice a")
                .eachText()).containsExactly(first, last);

        browser.open("/console/namespaces/" + last + "/settings");
        browser.submit(FORM, Map.of("days", "1"));
        assertThat(browser.page().select(".refusal").text()).contains("cannot expire");
        assertThat(browser.page().select("#days").val()).isEqualTo("1");
    }

    @Test
    void copiesIntoAPreview() {
        publish("orders", "a: 1\n");
        signInAsAdmin().open("/console/namespaces/" + namespace + "/copy");
        browser.submit(FORM, Map.of("name", namespace + "-copy", "days", "2"));

        assertThat(browser.notice()).contains("is a copy of " + namespace + ", with 1 item");
        assertThat(send(asAdmin("/api/v1/namespaces/" + namespace + "-copy/configs/orders")).body()).contains("a: 1");
        assertThat(browser.open("/console/namespaces?q=" + namespace + "-copy").select("#namespaces tbody th").text())
                .contains("Expires at");
    }

    @Test
    void deletesAfterAPreviewAndTheTypedNameAndUndeletes() {
        String name = namespace += "-doomed";
        publish("orders", "a: 1\n");
        register("orders", "one", "");
        signInAsAdmin();
        open("");
        browser.open("/console/namespaces/" + name + "/settings");
        browser.click("Delete…");
        assertThat(browser.page().select("#removes").text()).contains("1 item", "can be undeleted until");
        assertThat(browser.page().select("#instances li").text()).contains("orders", "one");

        browser.submit(FORM, Map.of("confirm", "yes"));
        assertThat(browser.page().select("#confirm-error")).hasSize(1);
        assertThat(stored(name).deletedAt()).isNull();
        browser.submit(FORM, Map.of("confirm", name));
        assertThat(browser.page().select("#deleted tbody th").eachText()).contains(name);
        for (String page : List.of("", "/cluster/space", "/onboarding", "/search?q=orders", "/tokens")) {
            assertThat(browser.open("/console" + page).outerHtml()).as(page).doesNotContain(name);
        }

        browser.open("/console/ns/" + name + "/configs/orders");
        browser.click("Create " + name + "…");
        browser.submit(FORM, Map.of());
        assertThat(browser.page().select("h1").text()).isEqualTo("Confirm the deletion");

        browser.open("/console/namespaces?q=" + name);
        browser.click("Undelete…");
        browser.submit(FORM, Map.of());
        assertThat(send(here("/configs/orders")).body()).contains("a: 1");
    }

    @Test
    void onboardingAsksBeforeItCreatesAnEnvironmentWhichThenShows() {
        String added = namespace + "-new";
        signInAsAdmin().open("/console/onboarding");
        assertThat(browser.page().select("[name=environments][checked]")).isEmpty();

        browser.submit("#onboarding",
                Map.of("application", added + "-app", "namespaces", added, "password", adminPassword()));
        assertThat(browser.page().select("#questions").text()).contains("Create the environment " + added);
        assertThat(status(added)).isEqualTo(404);

        browser.submit("#onboarding", Map.of("confirmDeletion", "environment:" + added, "password", adminPassword()));
        assertThat(browser.open("/console?q=" + added).select("#applications tbody th").text())
                .contains(added + "-app");
        assertThat(browser.open("/console/namespaces?q=" + added).select("#namespaces tbody th").text())
                .isEqualTo(added);
        assertThat(browser.open("/console/search?q=" + added + "-app").select("main a").eachAttr("href"))
                .anyMatch(link -> link.contains("/ns/" + added + "/"));
    }

    @Test
    void aReaderIsOfferedNothing() {
        browser.signIn(user(namespace + "-reader", "reader"));

        assertThat(browser.open("/console/namespaces").select("main a[href^=/console/namespaces/]")).isEmpty();
        assertThat(browser.open("/console/ns/" + namespace + "-typo").select("main a[href*=/new]")).isEmpty();
        browser.open("/console/namespaces/" + namespace + "/delete");
        assertThat(browser.status()).isEqualTo(403);
    }

    private int status(String name) {
        return send(asAdmin("/api/v1/environments/" + name)).statusCode();
    }

    private Environment stored(String name) {
        return read(send(asAdmin("/api/v1/environments/" + name)), Environment.class);
    }

    @Test
    void saysThatAFirstExpiryDeletesNothingNow() {
        register("orders", "orders-1", "");
        signInAsAdmin().open("/console/namespaces/" + namespace + "/settings");

        browser.submit("#environment", Map.of("days", "7"));

        assertThat(browser.page().select("#in-use").text()).contains("deletes nothing now", "orders-1");
        assertThat(stored(namespace).expiresAt()).isNull();
        browser.submit("#environment", Map.of("confirmDeletion", namespace));
        assertThat(stored(namespace).expiresAt()).isNotNull();
    }

    @Test
    void namesAFullQuota() {
        call("PUT", "/quota", "{\"keyBytes\":1}");
        signInAsAdmin();
        open("/keys/edit");

        browser.submit("main form[method=post]", Map.of("key", "greeting", "content", "hello"));

        assertThat(browser.page().select(".refusal").text()).startsWith("The quota of this environment is full.")
                .doesNotContain("Reload");
    }
}
