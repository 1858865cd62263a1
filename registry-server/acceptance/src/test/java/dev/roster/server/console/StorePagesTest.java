package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.server.StubVault;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class StorePagesTest extends ConsoleTest {
    private static final String REFERENCE = "{vault}shop/db#password";

    @AutoClose
    private final StubVault vault = new StubVault();

    @Test
    void bindsChangesAndRemovesAStore() {
        signInAsAdmin();
        assertThat(text("/stores", "main")).contains("No secret store is bound");
        browser.click("Vault or OpenBao: KV 2");
        press("Save", Map.of("address", vault.address(), "auth", "APPROLE", "role", "shop", "credential", "store-token",
                "access", "orders"));
        assertThat(browser.status()).isEqualTo(400);
        assertThat(browser.body()).contains("access[0].paths", vault.address()).doesNotContain("store-token");
        press("Save", Map.of("credential", "store-token", "access", "orders,cart: shop/*\r\n\r\nmail : smtp"));
        assertThat(text("/stores", "#stores")).contains("Not in use", "orders, cart: shop/*", "mail: smtp");

        browser.click("Change");
        press("Save", Map.of("auth", "TOKEN", "credential", "store-token"));
        assertThat(browser.notice()).contains("The store is saved");

        browser = newBrowser().signIn(userWith("{\"role\":\"admin\"}"));
        assertThat(text("/stores", "main")).doesNotContain("Remove");
        browser.click("Change");
        press("Save", Map.of("access", "billing: bank"));
        assertThat(text("/stores", "#stores")).contains("billing: bank");

        browser = newBrowser();
        signInAsAdmin();
        open("/stores?remove=vault");
        press("Remove the store", Map.of());
        assertThat(text("/stores", "main")).contains("No secret store is bound");
    }

    @Test
    void warnsOfACredentialThatExpires() {
        vault.tokenTtl = 3600;
        bind();
        publish("orders", "password: '" + REFERENCE + "'");

        refreshUntil("/stores", "Credential valid until");

        assertThat(text("/stores", "#stores .warning")).startsWith("Credential valid until");
    }

    @Test
    void showsTheReferenceItsRotationAndItsFailure() {
        bind();
        publish("orders", "password: '" + REFERENCE + "'\nother: '{vault}:/shop//db#password'");
        assertThat(text("/activity", "main")).doesNotContain("rotated");
        assertThat(text("/configs/orders/properties", ".reference b")).isEqualTo("current current");

        vault.password = "second-value";
        refreshUntil("/activity", REFERENCE + " was rotated");
        assertThat(browser.page().select("main a[href*='undo?item']")).as("only that of the version").hasSize(1);
        assertThat(text("/apps/orders/activity", "main")).contains("was rotated");
        for (String page : List.of("/configs/orders", "/configs/orders/versions/1",
                "/configs/orders/versions/1/content",
                "/configs/orders/properties/history?property=password", "/configs/orders/delete", "/editor?item=orders",
                "/effective?application=orders", "/compare?application=orders&to=default",
                "/undo?item=orders&version=1")) {
            open(page);
            assertThat(browser.body()).as(page).contains(REFERENCE).doesNotContain("first-value", "second-value",
                    "{cipher}***");
        }

        vault.sealed = true;
        refreshUntil("/stores", "Vault is sealed. This began");
        for (String page : List.of("/configs/orders", "/configs/orders/properties", "/editor?item=orders")) {
            assertThat(text(page, ":has(> .reference)")).contains(REFERENCE + " stale", "first read",
                    "Vault is sealed");
        }
        for (String page : List.of("", "/apps/orders")) {
            assertThat(text(page, "main")).contains("Vault is sealed. 1 reference cannot be refreshed");
        }
        open("/stores?remove=vault");
        press("Remove the store", Map.of());
        assertThat(browser.body()).contains("is in use");

        browser = newBrowser().signIn(userWith("{\"role\":\"reader\",\"kind\":\"items\",\"name\":\"orders\"}"));
        assertThat(browser.open("/console").text()).contains("Vault is sealed", "See the item");
        browser = newBrowser().signIn(userWith("{\"role\":\"reader\",\"kind\":\"items\",\"name\":\"cart\"}"));
        assertThat(browser.open("/console").text() + text("/activity", "main")).doesNotContain("sealed", REFERENCE);
        assertThat(send(here("/configs/orders").header("If-Match", "*").DELETE()).statusCode()).isLessThan(300);
    }

    @Test
    void theTableReplacesASecretWithAReference() {
        bind();
        publish("orders", "password: '{secret}old'");

        open("/configs/orders/properties?open=0:password");
        press("Apply", Map.of("value", REFERENCE));
        browser.press(browser.page().expectFirst("#review"), Map.of());
        browser.press(browser.page().expectFirst("#go-PUBLISH"), Map.of());

        assertThat(text("/configs/orders", ".reference")).isEqualTo(REFERENCE + " current");
    }

    private void bind() {
        assertThat(send(json(here("/secret-stores/vault").header("If-None-Match", "*"), "PUT", vault.binding()))
                .statusCode()).isLessThan(300);
        signInAsAdmin();
    }

    private void refreshUntil(String page, String expected) {
        open("/stores");
        press("Refresh", Map.of());
        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> assertThat(text(page, "main")).contains(expected));
    }

    private void press(String button, Map<String, String> fields) {
        browser.press(browser.button(button), fields);
    }

    private String text(String page, String selector) {
        open(page);
        return browser.page().select(selector).text();
    }
}
