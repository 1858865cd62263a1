package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Property states and registry ids on every page that shows clients. The reports have the form of the starter's. */
class PropertyStatePagesTest extends CatalogTest {
    private static final String RESTART = property("url", "needs_restart", "dataSource", 2);
    private static final String LIVE = "{\"name\":\"level\",\"state\":\"in_effect\",\"version\":2}";

    @Test
    void showsWhatIsNotInEffectOnEveryPage() {
        publish("orders", "url: a\n");
        publishAfter(1, "orders", "url: b\nport: 1\nlevel: x\n");
        register("orders", "127.0.0.1:81", "");
        reportStates("orders", 81, 2, LIVE, RESTART, property("port", "overridden", "command line", 0));

        open("/configs/orders");
        assertThat(textOf(".verdict"))
                .isEqualTo("1 of 1 client loaded the current version. 1 client needs a restart."
                        + " Untried: no instance has started with this version yet.");
        assertThat(browser.rows("#properties table")).containsExactly(
                List.of("url", "Needs a restart dataSource", "2", "127.0.0.1:81"),
                List.of("port", "Overridden command line", "2", "127.0.0.1:81"),
                List.of("level", "In effect", "2", "127.0.0.1:81"));
        assertThat(textsOf(".note div")).containsExactly("a client needs a restart (dataSource)",
                "overridden in a client (command line)");

        open("/configs/orders/clients?q=127.0.0.1");
        assertThat(textOf("main tbody")).startsWith("127.0.0.1:81 orders 2 Needs a restart")
                .contains("url: Needs a restart (dataSource)", "level: In effect");
        browser.click("127.0.0.1:81");
        assertThat(textOf("#config")).contains("orders", "url: Needs a restart (dataSource)");

        open("/configs");
        assertThat(textOf(".verdict")).endsWith("1 is not in effect in every client yet.");
        assertThat(textOf("#items")).contains("1 of 1 Needs a restart", "url: Needs a restart (dataSource)");

        open("");
        assertThat(textOf("h1")).isEqualTo("1 thing needs attention");
        assertThat(textOf("main tbody")).contains("1 client needs a restart.", "url: Needs a restart (dataSource)");
    }

    @Test
    void callsOnlyWhatIsKnownInEffect() {
        publish("orders", "level: x\n");
        report("old", 1, 1);
        open("/configs");
        assertThat(textOf("#items .status")).isEqualTo("Loaded");
        assertThat(textsOf("#items .status.up")).isEmpty();

        reportStates("orders", 81, 1, property("level", "unknown", "read by a library", 1));
        reportStates("orders", 82, 1);
        open("/configs/orders/clients");
        assertThat(textsOf("main tbody .status")).containsExactly("Not known", "Loaded", "In effect");
        assertThat(textsOf("main tbody .status.up")).containsExactly("In effect");

        open("");
        assertThat(textOf("#doubtful")).contains("orders", "level: Not known (read by a library)");
    }

    @Test
    void joinsInstancesByServiceAndIdAndDoesNotGuess() {
        publish("orders", "url: a\n");
        publishAfter(1, "orders", "url: b\n");
        register("orders", "127.0.0.1:81", "");
        register("orders", "127.0.0.1:82", "");
        reportStates("orders", 81, 2, RESTART);
        reportStates("billing", 82, 2, LIVE);

        open("/services/orders");
        assertThat(textsOf("#instances td[data-label=Config]")).containsExactly("2 Needs a restart", "Not known");
        browser.click("127.0.0.1:82");
        assertThat(textOf("#config")).endsWith("Not known: no report from this instance was found.");
    }

    @Test
    void saysWhyAGrayReleaseWaits() {
        publish("orders", "url: a\n");
        register("orders", "127.0.0.1:81", "");
        change("POST", "/configs/orders/gray-releases", 1, """
                {"format":"yaml","content":"url: b","steps":[{"instances":["127.0.0.1:81","typo"],"bake":"PT1H"}]}""");
        open("/releases/orders/2");
        assertThat(textsOf(".gray-warning")).containsExactly(
                "Step 1 names instances that are neither registered nor reporting: typo",
                "Step 1 has reached no reporting client. If no running client matches its names, labels and"
                        + " addresses, waiting does not help.");
        open("");
        assertThat(textOf("main")).contains("Step 1 has reached no reporting client.");

        reportStates("orders", 81, 2, RESTART);
        open("/releases/orders/2");
        assertThat(textOf(".verdict")).isEqualTo("Not tested yet: 1 of 1 client loaded it."
                + " 1 client needs a restart. Untried: no instance has started with this version yet."
                + " Waiting until 1 client has tested it.");
        assertThat(textOf("#properties tbody")).isEqualTo("url Needs a restart dataSource 2 127.0.0.1:81");

        reportStates("orders", 81, 2, LIVE);
        open("/releases/orders/2");
        assertThat(textOf(".verdict")).startsWith("Not judged:").contains("It is in effect in 1 client.");
    }

    private void reportStates(String service, int port, long version, String... properties) {
        call("PUT", "/config-reports/" + service + ":vm:" + port, """
                {"application":"%s","service":"%s","instance":"127.0.0.1:%d","items":[
                 {"name":"orders","fetchedVersion":%d,"appliedVersion":%d,"properties":[%s]}]}"""
                .formatted(service, service, port, version, version, String.join(",", properties)));
    }

    private static String property(String name, String state, String detail, long version) {
        return "{\"name\":\"%s\",\"state\":\"%s\",\"detail\":\"%s\",\"version\":%d}".formatted(name, state, detail,
                version);
    }
}
