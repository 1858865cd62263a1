package dev.roster.system.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.assertions.LocatorAssertions;
import dev.roster.client.ApiCall;
import dev.roster.test.RosterServerExtension;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What a user on call needs in a browser: rollouts, log levels, current pages, and a sign of production. */
@Tag("long")
class RolloutsAndLivePagesIT {
    private static final String HERE = "/console/ns/default";
    private static final String API = "/namespaces/default";
    private static final String FLAGS = """
            {"flags": {"beta": {"state": "ENABLED", "variants": {"on": true, "off": false}, "defaultVariant": "off",
              "targeting": {"fractional": [["on", 10], ["off", 90]]}}}}""";
    private static final LocatorAssertions.ContainsTextOptions SOON = new LocatorAssertions.ContainsTextOptions()
            .setTimeout(30_000);

    @RegisterExtension
    static final RosterServerExtension roster = new RosterServerExtension();

    @AutoClose
    private static Chromium chromium;
    private static ConsoleBrowser console;

    @BeforeAll
    static void signIn() {
        chromium = new Chromium();
        console = chromium.window(roster.address(), true);
        console.signIn("admin", roster.adminPassword());
    }

    @Test
    void aLogLevelIsSetForAnApplicationAndEndedOnItsOverview() {
        register("till", "a");
        console.open(HERE + "/apps/till");
        assertThat(console.page().locator(".context-tabs")).containsText("Log levels");

        console.follow("Log levels");
        console.field("Logger").fill("com.shop");
        console.field("Minutes").fill("10");
        console.press("Set level");
        check("log-levels");
        register("till", "b");
        console.follow("Instances");
        assertThat(console.row("DEBUG")).hasCount(2);
        check("instances");

        console.open(HERE + "/apps/till");
        assertThat(console.main().locator(".log-level")).containsText("On all instances. For 10 min");
        console.click(console.main().locator(".log-level button"));
        assertThat(console.main().locator(".log-level")).hasCount(0);
    }

    @Test
    void aUserOnCallRollsACanaryBack() {
        startCanary("cart");
        put("/users/olga", Map.of("role", "none", "password", Company.PASSWORD));
        put(API + "/grants/user:olga",
                Map.of("grants", List.of(Map.of("role", "reader"), Map.of("role", "editor", "kind", "on_call"))));
        try (ConsoleBrowser olga = chromium.window(roster.address(), true)) {
            olga.signIn("olga", Company.PASSWORD);
            olga.open(HERE + "/services/cart/routing");
            assertThat(olga.main().locator("#canary button")).hasText("Roll back…");

            olga.press("Roll back…");
            olga.field("Reason").fill("Checkout fails");
            olga.press("Roll back version 2.0");
            assertThat(olga.main().locator("#canary")).containsText("Decided by olga");
        }
    }

    @Test
    void promotingAVersionWithoutAnInstanceAsksFirst() {
        startCanary("stock");

        console.click(console.main().locator("#canary button[value=PROMOTE]"));

        assertThat(console.main().locator("h1")).hasText("Promote version 2.0 of stock?");
        assertThat(console.main()).containsText("No healthy instance has version 2.0");
        check("question");
    }

    @Test
    void aPausedCanaryIsOnEveryOverview() {
        startCanary("prices");
        console.press("Pause");

        for (String page : List.of(HERE + "/apps/prices", HERE, "/console")) {
            console.open(page);
            assertThat(console.main()).containsText("prices 2.0 canary");
            assertThat(console.main().locator(".rollout:has-text('prices')")).containsText("Paused at step 1 of 3");
        }
        check("home");
    }

    @Test
    void anOpenFlagFollowsItsSwitchAndDropsTheMessage() {
        publish("default", "roster.flags.web", "json", FLAGS);
        console.open(HERE + "/flags/web/beta");
        Locator toggle = console.main().locator("[aria-current] .flag-switch");
        console.click(toggle);
        console.page().mouse().move(0, 0);

        put(API + "/flag-sets/web/flags/beta/state", Map.of("enabled", true));

        assertThat(toggle).containsText("On", SOON);
        assertThat(console.main().locator("> .notice")).hasCount(0);
        check("flag");
    }

    @Test
    void aPageThatIsNotLiveSaysThatItIsOld() {
        publish("default", "mail", "yaml", "size: 1");
        console.open(HERE + "/configs/mail/history");

        roster.client().api().tell(ApiCall.put(API + "/configs/mail").replacing(1)
                .body(Map.of("format", "yaml", "content", "size: 2")));

        assertThat(console.main()).containsText("This page is out of date", SOON);
        check("old");
    }

    @Test
    void aPromotionIntoProductionLooksLikeProduction() {
        publish("staging", "shop", "yaml", "size: 2");
        publish("production", "shop", "yaml", "size: 1");
        console.open("/console/ns/production");
        Locator bar = console.page().locator(".bar");
        String purple = (String) bar.evaluate("bar => getComputedStyle(bar).backgroundColor");

        console.open("/console/ns/staging/compare?application=shop&to=production");

        assertThat(bar).hasCSS("background-color", purple);
        check("compare");
    }

    @Test
    void aNumberAsTargetingKeyIsRejected() {
        publish("default", "roster.flags.search", "json", FLAGS);
        console.open(HERE + "/flags/search/beta");

        console.main().locator("[name=context]").fill("{\"targetingKey\": 23}");
        console.click(console.main().locator("[name=try]"));

        assertThat(console.main()).containsText("The key must be text");
    }

    @Test
    void theLossOfALastInstanceHasItsCauseAndTime() {
        put(API + "/services/relay/instances/a", Map.of("host", "127.0.0.1", "port", 8080, "ttl", "PT1S"));
        console.open(HERE + "/apps/relay");
        Locator finding = console.row("lost its last instance");
        assertThat(finding).containsText("relay", SOON);

        assertThat(finding).containsText("crashed or became unreachable");
        assertThat(finding.locator("td").nth(1)).not().isEmpty();
    }

    /** Ends on the Traffic tab, once the canary runs. */
    private static void startCanary(String service) {
        register(service, "a");
        publish("default", "roster.routing." + service, "yaml", "canary: {version: '2.0'}");
        console.open(HERE + "/services/" + service + "/routing");
        console.main().locator("#canary").waitFor();
    }

    private static void register(String service, String id) {
        put(API + "/services/" + service + "/instances/" + id, Map.of("host", "127.0.0.1", "port", 8080, "version",
                "1.0", "persistent", true, "metadata", Map.of("roster.log-levels", "enabled")));
    }

    private static void publish(String namespace, String item, String format, String content) {
        put("/namespaces/" + namespace + "/configs/" + item, Map.of("format", format, "content", content));
    }

    private static void put(String path, Map<String, ?> body) {
        roster.client().api().tell(ApiCall.put(path).body(body));
    }

    private static void check(String name) {
        for (int width : List.of(390, 1440)) {
            console.page().setViewportSize(width, 900);
            console.screenshot("on-call-" + name + "-" + width);
            assertThat(console.page().locator("html")).hasJSProperty("scrollWidth", width);
        }
        Assertions.assertThat(console.violations()).as(name).isEmpty();
    }
}
