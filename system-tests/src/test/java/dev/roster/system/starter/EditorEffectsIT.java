package dev.roster.system.starter;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.roster.system.starter.Application.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.microsoft.playwright.Page;
import dev.roster.api.config.ItemClients;
import dev.roster.api.config.KnownProperty;
import dev.roster.api.config.PropertyCatalog;
import dev.roster.client.ApiCall;
import dev.roster.system.console.Chromium;
import dev.roster.system.console.ConsoleBrowser;
import dev.roster.test.RosterServerExtension;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The properties and the effects that the editor shows for a running application. */
@Tag("long")
class EditorEffectsIT {
    private static final String ITEM = "/namespaces/default/configs/billing";
    private static final String EDITOR = "/console/ns/default/editor";
    private static final String TEXT = """
            spring.datasource.url: jdbc:h2:mem:bills
            spring.datasource.hikari.maximum-pool-size: %d
            billing.max-amount: %d
            invoice.footer: footer %d
            bank.host: bank%d
            """;

    @RegisterExtension
    static final RosterServerExtension ROSTER = new RosterServerExtension();

    @Test
    void restOnWhatTheApplicationHasSuppliedAndReported(@TempDir Path directory) throws Exception {
        publish(0, TEXT.formatted(5, 1, 1, 1));
        try (Application billing = new Application(ROSTER, "default", "billing", BootLine.BOOT_4_2, directory)
                .issueToken().start("--logging.level.dev.roster.spring.metadata=debug", "--bank.host=local");
                Chromium chromium = new Chromium()) {
            await().atMost(PATIENCE).until(() -> billing.output().contains("Roster has the property metadata"));
            PropertyCatalog catalog = ROSTER.client().api().ask(ApiCall.get(ITEM + "/known-properties"),
                    PropertyCatalog.class);
            Map<String, KnownProperty> known = catalog.properties().stream()
                    .collect(Collectors.toMap(KnownProperty::name, Function.identity()));
            assertThat(catalog.complete()).isTrue();
            assertThat(known.get("server.port").defaultValue()).isEqualTo("8080");
            assertThat(known.get("server.port").description()).contains("port");
            assertThat(known.get("server.shutdown").values()).contains("graceful", "immediate");
            assertThat(known.get("logging.level").keys()).contains("root");
            assertThat(known).containsKey("billing.max-amount");

            await().atMost(PATIENCE).until(() -> billing.output().contains("Roster has the forecast"));
            try (ConsoleBrowser console = chromium.window(ROSTER.address(), false)) {
                // Before any change, and with properties that the item does not have yet.
                Page page = check(console, "server.shutdown: immediate\nlogging.level.shop: debug\n");
                console.screenshot("editor-forecast");
                assertThat(page.locator("#effect .status")).hasText(new String[]{"Overridden", "Needs restart",
                        "Needs restart", "Applies at once", "Needs restart", "Applies at once"});
            }

            publish(1, TEXT.formatted(6, 2, 2, 1));
            awaitReport(2);
            publish(2, TEXT.formatted(6, 2, 1, 1));
            awaitReport(3);

            try (ConsoleBrowser console = chromium.window(ROSTER.address(), false)) {
                Page page = check(console, "");
                // The footer is in effect only because it has its startup value again, so the forecast counts.
                assertThat(page.locator("#effect .status"))
                        .hasText(new String[]{"Overridden", "Needs restart", "Needs restart", "Applies at once"});
                assertThat(page.locator("#effect")).containsText("set by the command line");
                console.screenshot("editor-effects");
                page.setViewportSize(390, 800);
                console.screenshot("editor-effects-narrow");
            }
            try (ConsoleBrowser console = chromium.window(ROSTER.address(), true)) {
                console.signIn("admin", ROSTER.adminPassword());
                assertThat(console.page().evaluate("""
                        async url => {
                          const first = await fetch(url, {cache: 'no-store'});
                          const again = await fetch(url, {headers: {'If-None-Match': first.headers.get('ETag')}});
                          return [first.status, first.headers.get('Content-Encoding'), again.status];
                        }""", EDITOR + "/properties?item=billing")).isEqualTo(List.of(200, "gzip", 304));
                console.open(EDITOR + "?item=billing&version=1");
                assertThat(console.page().locator("#effect .status")).hasCount(2);
                assertThat(new AxeBuilder(console.page()).analyze().getViolations()).isEmpty();
            }
        }
    }

    private static Page check(ConsoleBrowser console, String added) {
        console.signIn("admin", ROSTER.adminPassword());
        console.open(EDITOR + "?item=billing");
        console.page().setViewportSize(1440, 940);
        console.page().locator("#content").fill(TEXT.formatted(7, 3, 3, 2) + added);
        console.press("Check and compare");
        return console.page();
    }

    private static void publish(long replaced, String text) {
        ROSTER.client().api()
                .tell(ApiCall.put(ITEM).replacing(replaced).body(Map.of("format", "yaml", "content", text)));
    }

    private static void awaitReport(long version) {
        await().atMost(PATIENCE).until(() -> ROSTER.client().api()
                .ask(ApiCall.get(ITEM + "/clients"), ItemClients.class).named().stream()
                .anyMatch(client -> client.appliedVersion() == version && client.properties() != null
                        && client.properties().stream().anyMatch(property -> property.version() == version)));
    }
}
