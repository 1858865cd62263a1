package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Details, schema and Spring metadata. */
class ItemDetailsPagesTest extends CatalogTest {

    @BeforeEach
    void openItem() {
        publish("orders", "port: 1\n");
        open("/configs/orders");
    }

    @Test
    void savesDetailsOnceTheLabelsAreRight() {
        publish("other", "");
        browser.click("Edit details");
        browser.press(browser.button("Save details"),
                Map.of("owner", "orders-team", "description", "Where orders go", "labels", "team"));
        assertThat(textOf(".field-error")).contains("“team”", "key=value");

        browser.press(browser.button("Save details"), Map.of("labels", "team = a&b+c\r\n\r\ntier=1"));
        assertThat(textOf("#about")).contains("Where orders go", "orders-team");
        browser.click("team=a&b+c");
        browser.click("All 1");
        assertThat(textsOf("#items th[scope=row]")).containsExactly("orders");
    }

    @Test
    void showsWhatSomebodyElseSavedBeforeReplacingIt() {
        browser.click("Edit details");
        call("PUT", "/configs/orders/details", "{\"owner\":\"platform\"}");
        browser.press(browser.button("Save details"), Map.of("owner", "orders-team"));
        assertThat(textOf("main .problem")).contains("Not saved", "platform");

        browser.press(browser.button("Save details"), Map.of());
        assertThat(textOf("#about")).contains("orders-team");
    }

    @Test
    void setsAndRemovesASchema() {
        browser.click("No schema");
        browser.press(browser.button("Save schema"), Map.of("schema", "{broken"));
        assertThat(browser.status()).isEqualTo(400);
        assertThat(textOf("#schema")).isEqualTo("{broken");

        call("PUT", "/configs/orders/schema", "{\"schema\":\"{}\"}");
        browser.press(browser.button("Save schema"), Map.of("schema", "{\"required\":[\"port\"]}"));
        assertThat(textOf("#stored")).isEqualTo("{}");
        browser.press(browser.button("Save schema"), Map.of());
        assertThat(send(here("/configs/orders/schema")).body()).contains("port");

        browser.press(browser.button("Remove schema"), Map.of());
        assertThat(textOf(".verdict")).isEqualTo("This item has no schema.");
    }

    @Test
    void setsAddsToAndRemovesMetadata() {
        String metadata = "{\"properties\":[{\"name\":\"orders.%s\",\"type\":\"java.lang.Integer\"}]}";
        browser.click("No metadata");
        browser.press(browser.button("Save metadata"), Map.of("metadata", "{broken", "refuse", "true"));
        assertThat(browser.status()).isEqualTo(400);
        assertThat(textOf("#metadata")).isEqualTo("{broken");

        browser.press(browser.button("Save metadata"), Map.of("metadata", metadata.formatted("port")));
        browser.press(browser.button("Save metadata"),
                Map.of("metadata", metadata.formatted("limit"), "append", "true"));
        assertThat(textOf(".verdict"))
                .isEqualTo("Roster knows 2 properties of this application. Versions with errors are rejected.");

        browser.press(browser.button("Remove metadata"), Map.of());
        assertThat(textOf(".verdict")).startsWith("Roster has no property metadata");
    }

    @Test
    void showsSuppliedMetadataAsPlainTextAndLetsAnAdminMakeItReject() throws NoSuchAlgorithmException {
        String file = "{\"properties\":[{\"name\":\"orders.old\",\"deprecation\":{\"replacement\":\"<b>new</b>\"}}]}";
        String hash = HexFormat.of()
                .formatHex(MessageDigest.getInstance("SHA-256").digest(file.getBytes(StandardCharsets.UTF_8)));
        call("POST", "/config-metadata/orders/supplied", "{\"files\":[\"" + hash + "\"],\"names\":[\"a.b\"]}");
        open("/configs/orders/metadata");
        assertThat(textOf("#supplied .status")).isEqualTo("1 file is missing");

        send(here("/config-metadata/orders/supplied/files").header("Content-Type", "application/octet-stream")
                .POST(BodyPublishers.ofString(file)));
        open("/editor?item=orders");
        browser.press(browser.button("Check and compare"), Map.of("content", "orders.old: 1\norders.odl: 1\n"));
        assertThat(textOf("#findings")).contains("orders.old is deprecated. Use <b>new</b> instead.",
                "Unknown property orders.odl. Did you mean orders.old?");

        open("/configs/orders");
        browser.click("1 property");
        assertThat(textOf(".verdict")).isEqualTo(
                "The application has supplied 1 property. Errors are shown as warnings and do not block publishing.");
        assertThat(textOf("#supplied td")).isEqualTo("1 property in 1 file, and 1 name from code and placeholders");
        browser.press(browser.button("Reject versions with errors"), Map.of());
        assertThat(textOf(".verdict")).endsWith("Versions with errors are rejected.");
        browser.press(browser.button("Only warn"), Map.of());
        assertThat(textOf(".verdict")).endsWith("do not block publishing.");
        browser.press(browser.button("Remove supplied metadata"), Map.of());
        assertThat(textOf(".verdict")).startsWith("Roster has no property metadata");
    }
}
