package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rejections and restarts on every path that publishes. {@code a} needs a restart, and {@code b} is a number. */
class ImpactPagesTest extends EditingTest {
    private static final String BAD = "a: 2\nb: soon\n";

    @BeforeEach
    void runAClient() {
        assertThat(send(here("/config-metadata/orders").header("Content-Type", "application/octet-stream")
                .POST(BodyPublishers.ofString("""
                        {"properties": [{"name": "b", "type": "java.lang.Integer"}]}"""))).statusCode()).isEqualTo(200);
        call("PUT", "/config-reports/one", """
                {"application":"orders","items":[{"name":"orders","fetchedVersion":1,"appliedVersion":1,"properties":[
                 {"name":"a","state":"needs_restart","version":1},{"name":"b","state":"in_effect","version":1}]}]}""");
    }

    private void assertWarns() {
        assertThat(text("#rejections")).contains("orders: Will be rejected by 1 client", "Line 2");
        assertThat(text("#restarts")).isEqualTo("Needs restart orders: a");
    }

    private void assertNeedsConfirmation(String button, Map<String, String> fields) {
        assertWarns();
        long version = current().version();
        browser.press(browser.page().selectFirst(button), fields);
        assertThat(browser.status()).isEqualTo(409);
        assertThat(text("main")).contains("Nothing was done, because clients will reject");
        assertThat(current().version()).isEqualTo(version);

        browser.press(browser.page().selectFirst(button), Map.of("accept", value("[name=accept]")));
        assertThat(browser.status()).isEqualTo(200);
    }

    private void upload(String yaml) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry("orders.yml"));
            zip.write(yaml.getBytes(StandardCharsets.UTF_8));
        }
        open("/imports");
        browser.upload(browser.button("Preview the import"), Map.of(), "archive", bytes.toByteArray());
    }

    private String sourceWith(String yaml) {
        String target = namespace;
        namespace = target + "-source";
        publish("orders", yaml);
        namespace = target;
        return target + "-source";
    }

    @Test
    void theEditorAndItsTable() {
        edit(BAD);
        press("as-table");
        press("review");
        assertThat(text("#verdict, #effect")).contains("will reject it").doesNotContain("Applies at once",
                "Will be rejected", "can be published");

        assertNeedsConfirmation("#go-PUBLISH", Map.of());
        assertThat(current().content()).isEqualTo(BAD);
    }

    @Test
    void aClientWithOneUnusedPropertyIsNotCalledUnused() {
        call("PUT", "/config-reports/one", """
                {"application":"orders","items":[{"name":"orders","fetchedVersion":1,"appliedVersion":1,"properties":[
                 {"name":"a","state":"not_used","version":1},{"name":"b","state":"in_effect","version":1}]}]}""");

        open("/configs/orders");

        assertThat(text("#clients .status")).isEqualTo("Has an unused property");
        assertThat(text("#properties .status")).contains("Not used");
    }

    @Test
    void aRestartNeedsNoConfirmation() {
        edit("a: 2\nb: 1\n");
        assertThat(browser.page().select("#rejections, [name=accept]")).isEmpty();
        go("PUBLISH");
        assertThat(current().version()).isEqualTo(2);
    }

    @Test
    void aSecretThatAClientMayNotRead() throws IOException {
        send(json(as(get("/api/v1/namespaces/" + namespace + "/config-reports/two"),
                user("impact-client", "application"), "correct horse battery"), "PUT", """
                        {"application":"orders","items":[{"name":"orders","fetchedVersion":1,"appliedVersion":1}]}"""));
        String secret = FIRST + "c: '{secret}hunter2'\n";

        edit(secret);
        assertThat(text("#rejections")).contains("may not read the secrets").doesNotContain("hunter2");
        assertThat(browser.page().select("#rejections [lang=en]")).isEmpty();
        assertThat(browser.page().select("#rejections a").attr("href")).endsWith("/applications/orders");
        assertThat(text("main")).containsOnlyOnce("Will be rejected").containsSubsequence("Will be rejected", "Checks");
        assertThat(text("#assistance")).doesNotContain("rejected");
        upload(secret);
        assertThat(text("#rejections")).contains("may not read the secrets");
    }

    @Test
    void aSecretThatIsSetAgainPredictsNoRestart() throws IOException {
        publishMeanwhile("a: '{secret}x'\nb: 1\n");
        upload("a: '{secret}x'\nb: 2\n");

        assertThat(text(".diff ins")).isEqualTo("a: \"{cipher}***(new)\" b: 2");
        assertThat(text("#restarts, #unchecked")).isEmpty();
    }

    @Test
    void aGrayRelease() {
        edit(BAD);
        go("GRAY");
        assertNeedsConfirmation("#start", Map.of());
    }

    @Test
    void aReview() {
        askForReview();
        edit(BAD);
        go("REVIEW");
        assertThat(text("#missing")).contains("Will be rejected").doesNotContain("All drafts pass");

        assertNeedsConfirmation("[value=approve]", Map.of());
        assertThat(text(".verdict")).startsWith("Running clients will reject it.");
        assertNeedsConfirmation("[value=publish]", Map.of());
        assertThat(current().content()).isEqualTo(BAD);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRollback(boolean drafted) {
        publishMeanwhile(BAD);
        publishMeanwhile(FIRST);
        open("/configs/orders/rollback?to=2");
        if (drafted) {
            go("DRAFT");
        }

        assertNeedsConfirmation(drafted ? "[value=publish]" : "#go-PUBLISH", Map.of());
        assertThat(current().content()).isEqualTo(BAD);
    }

    @Test
    void anImport() {
        open("/imports/preview?copy=" + sourceWith(BAD));

        assertNeedsConfirmation("[value=publish]", Map.of("conflict", "NEW_VERSION"));
        assertThat(current().content()).isEqualTo(BAD);
    }

    @Test
    void aCopyBetweenEnvironments() {
        browser.open("/console/ns/" + sourceWith(BAD) + "/compare?application=orders&to=" + namespace);
        browser.press(browser.button("Preview copy"), Map.of("item", "orders"));
        assertWarns();
    }

    @Test
    void aReplacement() {
        open("/replace?value=1&with=soon");
        assertWarns();
    }
}
