package dev.roster.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.client.ApiCall;
import dev.roster.test.RosterServerExtension;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Starts rollouts in a real browser, and checks each page on the way on a phone and on a desktop. */
@Tag("long")
class RolloutFormsIT {
    private static final String API = "/namespaces/default";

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
    void routesTestersAndStartsACanary() {
        for (String version : List.of("1.0", "2.0")) {
            roster.client().api().tell(ApiCall.put(API + "/services/orders/instances/v" + version)
                    .body(Map.of("host", "127.0.0.1", "port", 8080, "version", version, "persistent", true)));
        }
        console.open("/console/ns/default/services/orders/routing");
        console.follow("Add rule");
        console.field("Header, such as X-Beta").fill("X-Beta");
        console.field("Header values").fill("yes");
        console.field("Percentage").first().fill("100");
        check("rule");
        console.press("Publish rule");

        console.open("/console/ns/default/changes");
        console.follow("Start a rollout");
        console.main().locator("[name=service]").fill("orders");
        check("choice");
        console.press("Choose the version…");
        console.main().locator("[name=version][value='2.0']").check();
        check("canary");
        console.press("Start canary");

        console.main().locator("#canary").waitFor();
        check("traffic");
        console.press("Roll back…");
        check("question");
        console.press("Roll back version 2.0");
        console.open("/console/ns/default/changes");
        assertThat(console.main().innerText()).contains("Decided by admin");
        check("list");
    }

    @Test
    void asksBeforePublishingWhatAClientWillReject() {
        roster.client().api().tell(ApiCall.post(API + "/config-metadata/stock").body("""
                {"properties": [{"name": "b", "type": "java.lang.Integer"}]}""".getBytes(StandardCharsets.UTF_8)));
        roster.client().api()
                .tell(ApiCall.put(API + "/configs/stock").body(Map.of("format", "yaml", "content", "a: 1\nb: 1\n")));
        roster.client().api().tell(ApiCall.put(API + "/config-reports/one").body(Map.of("application", "stock", "items",
                List.of(Map.of("name", "stock", "fetchedVersion", 1, "appliedVersion", 1, "properties",
                        List.of(Map.of("name", "a", "state", "needs_restart", "version", 1)))))));
        console.edit("stock", false, "a: 2\nb: soon\n", "Try it");
        console.main().locator("#rejections").waitFor();
        check("editor");
        console.main().locator("#way-DRAFT").check();
        console.click(console.main().locator("#go-DRAFT"));
        check("review");

        console.main().locator("[name=accept]").first().check();
        console.click(console.main().locator("button[value=publish]"));
        assertThat(console.main().innerText()).contains("Change set published");
    }

    private static void check(String name) {
        for (int width : List.of(390, 1440)) {
            console.page().setViewportSize(width, 900);
            console.screenshot("rollout-" + name + "-" + width);
            assertThat(console.violations()).as(name).isEmpty();
            assertThat(console.page().evaluate("document.documentElement.scrollWidth")).as(name).isEqualTo(width);
        }
    }
}
