package dev.roster.system.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.system.secretstore.VaultServer;
import dev.roster.test.RosterProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An admin binds a real Vault in the browser, and sees a rotation and an outage. */
@Tag("long")
class SecretStorePagesIT {
    private static final String HERE = "/console/ns/default";
    private static final String REFERENCE = "{vault}shop/db#password";
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @Test
    void showsTheStateOfAReference(@TempDir Path directory) throws Exception {
        try (VaultServer vault = new VaultServer(directory);
                Chromium chromium = new Chromium();
                RosterProcess server = RosterProcess.builder().startTimeout(PATIENCE).build();
                ConsoleBrowser console = chromium.window(server.start().awaitReady().address(), true)) {
            vault.put("shop/db", Map.of("password", "first"));
            console.signIn("admin", server.adminPassword());
            look(console, "empty", HERE + "/stores", "No secret store");
            look(console, "form", HERE + "/stores/settings", "Bind a store");
            assertThat(console.page().locator("#role")).isHidden();
            console.page().fill("#address", vault.uri().toString());
            console.page().fill("#credential", vault.rootToken());
            console.page().fill("#access", "orders: shop/*");
            console.page().fill("#seconds", "1");
            console.press("Save");
            console.publish("orders", true, "password: \"" + REFERENCE + "\"\nsize: 1", "");

            vault.put("shop/db", Map.of("password", "second"));
            look(console, "activity", HERE + "/activity", "was rotated");
            vault.seal();
            look(console, "home", "/console", "Vault is sealed");
            look(console, "failing", HERE + "/stores", "Vault is sealed");
            look(console, "item", HERE + "/configs/orders", "stale");
            look(console, "table", HERE + "/configs/orders/properties", "stale");
            look(console, "editor", HERE + "/editor?item=orders", REFERENCE);
            assertThat(console.page().locator("[data-state=stale]")).hasText(REFERENCE);
            assertThat(console.page().locator("#line-notes")).containsText("Vault is sealed");
        }
    }

    private static void look(ConsoleBrowser console, String name, String path, String expected) {
        await().pollInSameThread().atMost(PATIENCE).until(() -> console.open(path).text().contains(expected));
        for (int width : new int[]{390, 1280}) {
            console.page().setViewportSize(width, 600);
            console.screenshot("stores-" + name + "-" + width);
            assertThat(console.page().locator("html")).hasJSProperty("scrollWidth", width);
        }
    }
}
