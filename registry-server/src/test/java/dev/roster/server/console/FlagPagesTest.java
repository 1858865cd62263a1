package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.config.ConfigItem;
import dev.roster.client.flags.FlagJson;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FlagPagesTest extends ConsoleTest {
    private static final String ITEM = "/configs/roster.flags.application";
    private static final String SET = """
            {"flags": {"banner": {"state": "ENABLED", "variants": {"on": true, "off": false}, "defaultVariant": "off",
              "targeting": {"if": [{"in": [{"var": "id"}, [1, 2]]}, "on"]}, "metadata": {"ticket": 7, "expires": "2020-01-01"}}}}""";

    @Test
    void createsTriesDisablesAndRemovesAFlag() {
        signInAsAdmin();
        open("/flags");
        browser.click("New flag");
        press("Review change…", Map.of("key", "checkout", "owner", "payments", "percent0", "5", "percent1", "90",
                "attribute0", "country", "operand0", "DE, FR", "serve0", "on"));
        assertThat(text("#flaw")).contains("5 + 90");
        press("Evaluate", Map.of("percent1", "95", "context", "{\"country\": \"FR\"}"));
        assertThat(text("#result")).contains("on: true", "TARGETING_MATCH");
        press("Review change…", Map.of());
        confirm();

        open("/flags");
        assertThat(text("#flags tbody"))
                .isEqualTo("checkout application Enabled By rule payments None reported Disable");
        press("Disable", Map.of());
        assertThat(content()).contains("DISABLED", "[[\"on\", 5], [\"off\", 95]]");
        assertThat(browser.page().select("[name=percent0], [name=operand0]").eachAttr("value")).containsExactly("5",
                "DE, FR");

        press("Remove flag…", Map.of());
        confirm();
        assertThat(content()).doesNotContain("checkout");
    }

    @Test
    void editsAListInYamlAndKeepsItsComments() {
        String yaml = """
                flags:
                  # The new cart
                  - key: shop/cart:v2
                    state: ENABLED
                    variants: {'on': true, 'off': false}
                    defaultVariant: 'off' # for now
                """;
        call("PUT", ITEM, FlagJson.compact(Map.of("format", "yaml", "content", yaml)));
        signInAsAdmin();
        open("/flags");
        press("Disable", Map.of());
        assertThat(text("h1")).contains("shop/cart:v2");
        open("/flags");
        browser.click("shop/cart:v2");

        press("Review change…", Map.of("defaultVariant", "on"));
        confirm();

        assertThat(content().strip())
                .isEqualTo(yaml.replace("ENABLED", "DISABLED").replace("'off' #", "'on' #").strip());
    }

    @Test
    void keepsWhatTheRowsCannotExpress() {
        openTheStaleFlag();

        press("Review change…", Map.of("defaultVariant", "on"));
        confirm();

        assertThat(FlagJson.read(content()))
                .isEqualTo(FlagJson.read(FlagJson.with(SET, "on", "flags", "banner", "defaultVariant")));
    }

    @Test
    void anOpenFormDoesNotUndoTheKillSwitch() {
        openTheStaleFlag();
        call("PUT", "/flag-sets/application/flags/banner/state", "{\"enabled\":false}");

        press("Review change…", Map.of("owner", "web"));

        assertThat(browser.status()).isEqualTo(409);
        assertThat(content()).contains("DISABLED");
    }

    @Test
    void theKillSwitchLeadsToReviewWhereThatIsRequired() {
        openTheStaleFlag();
        send(json(here("/publish-rules").header("If-Match", "*"), "PUT", "{\"reviewRequired\":true}"));

        press("Disable", Map.of());
        assertThat(content()).isEqualTo(SET);
        browser.press(browser.page().selectFirst("button[name=urgent]"), Map.of("emergency", "outage"));

        assertThat(content()).contains("DISABLED");
    }

    private void openTheStaleFlag() {
        call("PUT", ITEM, FlagJson.compact(Map.of("format", "json", "content", SET)));
        signInAsAdmin();
        open("/flags?stale=true");
        assertThat(text("#flags")).contains("Past its removal date");
        browser.click("banner");
    }

    private void press(String button, Map<String, String> fields) {
        browser.press(browser.button(button), fields);
    }

    private void confirm() {
        browser.press(browser.page().selectFirst("button[formaction*=/submit]"), Map.of());
    }

    private String text(String selector) {
        return browser.page().select(selector).text();
    }

    private String content() {
        return read(send(here(ITEM)), ConfigItem.class).content();
    }
}
