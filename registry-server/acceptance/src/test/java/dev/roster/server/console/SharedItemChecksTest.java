package dev.roster.server.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.config.ConfigCheck;
import dev.roster.server.protocol.Protocol;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks of items that several applications read, by the API and in the editor. */
class SharedItemChecksTest extends ConsoleTest {
    private static final String PORT = "{\"name\":\"server.port\",\"type\":\"java.lang.Integer\"}";

    @BeforeEach
    void startApplications() throws NoSuchAlgorithmException {
        supply("gateway", PORT, named("spring.cloud.config.override-none"), named("spring.routes"),
                "{\"name\":\"server.old\",\"deprecation\":{\"level\":\"error\"}}",
                "{\"name\":\"server.gone\",\"deprecation\":{\"level\":\"error\"}}");
        supply("vets", PORT, named("spring.jpa"), named("server.old"),
                "{\"name\":\"vets.size\",\"type\":\"java.lang.Integer\"}");
    }

    private static String named(String name) {
        return "{\"name\":\"" + name + "\",\"type\":\"java.lang.String\"}";
    }

    private void supply(String application, String... properties) throws NoSuchAlgorithmException {
        String file = Stream.of(properties).collect(Collectors.joining(",", "{\"properties\":[", "]}"));
        String hash = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(file.getBytes(UTF_8)));
        String path = "/config-metadata/" + application + "/supplied";
        call("POST", path, "{\"files\":[\"" + hash + "\"],\"names\":[]}");
        assertThat(send(here(path + "/files").header("Content-Type", "application/octet-stream")
                .POST(BodyPublishers.ofString(file))).statusCode()).isEqualTo(204);
    }

    private void reads(String application, String item) {
        call("PUT", "/config-reports/" + application + "-1", """
                {"application":"%s","items":[{"name":"%s","fetchedVersion":1,"appliedVersion":1}]}"""
                .formatted(application, item));
    }

    private List<String> check(String item, String... lines) {
        ConfigCheck check = read(send(json(here("/configs/" + item + "/check"), "POST",
                "{\"format\":\"properties\",\"content\":\"" + String.join("\\n", lines) + "\"}")), ConfigCheck.class);
        assertThat(check.publishable()).isTrue();
        return check.findings().stream().map(one -> one.problem() + " > " + one.expected()).toList();
    }

    @Test
    void whatOneReaderUsesIsFine() {
        publish("vets", "url: ${shared.host}");

        assertThat(check("application", "spring.routes=a", "spring.jpa=b", "vets.size=1", "server.old=c",
                "shared.host=d")).isEmpty();
    }

    @Test
    void flagsAreNoProperties() {
        String set = "flags: {beta: {state: ENABLED, variants: {a: 1}, defaultVariant: a}}";
        publish("roster.flags.vets", set);
        reads("vets", "roster.flags.vets");
        String request = "{\"format\":\"yaml\",\"content\":\"" + set + "\"}";

        assertThat(call("POST", "/configs/roster.flags.vets/check", request).body()).doesNotContain("to be used by");
    }

    @Test
    void findingsNameTheirApplications() {
        call("PUT", "/config-metadata/vets/supplied/policy", "{\"refuse\":true}");

        assertThat(check("application-prod", "vets.size=many", "server.prot=1", "server.gone=1", "chaos.enabled=true"))
                .satisfiesExactly(one -> assertThat(one).startsWith("vets.size has a wrong value in vets >"),
                        one -> assertThat(one)
                                .isEqualTo(
                                        "server.prot is not known to be used by gateway, vets > perhaps server.port"),
                        one -> assertThat(one).startsWith("server.gone is not read any more in gateway"),
                        one -> assertThat(one).startsWith("chaos.enabled is not known to be used by gateway, vets"));
    }

    @Test
    void aRunningApplicationMayUseWhatItsMetadataLacks() {
        call("PUT", "/config-metadata/vets/supplied/forecast",
                "{\"groups\":[{\"state\":\"needs_restart\",\"names\":[\"chaos.enabled\"]}]}");

        assertThat(check("application", "chaos.enabled=true")).isEmpty();
    }

    @Test
    void leftoversHaveTheirReplacementUnlessAReaderHasTheClient() throws NoSuchAlgorithmException {
        String[] leftovers = {"eureka.instance.hostname=a", "spring.cloud.config.override-none=true"};

        assertThat(check("application", leftovers)).containsExactly(
                "eureka.instance.hostname is left over from Eureka, whose client is not in gateway, vets"
                        + " > roster.discovery.host",
                "spring.cloud.config.override-none is left over from Spring Cloud Config, whose client is not in"
                        + " gateway, vets > none; environment variables and arguments override Roster's items");
        assertThat(check("vets", leftovers)).hasSize(2).allMatch(one -> one.contains("is left over"));

        supply("visits", named("eureka.instance.hostname"));

        assertThat(check("application", leftovers)).isEmpty();
    }

    @Test
    void anItemIsCheckedForThoseThatImportIt() {
        publish("gateway", "a: 1");
        assertThat(check("gateway", "spring.jpa=a", "vets.size=many")).singleElement().asString()
                .startsWith("spring.jpa is unknown");

        reads("vets", "gateway");

        assertThat(check("gateway", "spring.jpa=a", "vets.size=many")).singleElement().asString()
                .startsWith("vets.size has a wrong value in vets");
    }

    @Test
    void aReaderWithoutMetadataMayUseAnything() {
        publish("application", "a: 1");
        reads("legacy", "application");

        assertThat(check("application", "eureka.client.enabled=true", "server.prot=1", "vets.size=many"))
                .singleElement().asString().startsWith("vets.size has a wrong value");
    }

    @Test
    void aClientOfAnotherProtocolMayStillNeedTheOldSettings() throws NoSuchAlgorithmException {
        namespace = "default";
        supply("half-moved", PORT);
        publish("half-moved", "a: 1");
        assertThat(check("half-moved", "eureka.client.enabled=true")).hasSize(1);

        URI config = URI.create("http://127.0.0.1:" + port(Protocol.CONFIG) + "/half-moved/default");
        assertThat(send(withToken(HttpRequest.newBuilder(config), adminToken())).statusCode()).isEqualTo(200);

        assertThat(check("half-moved", "eureka.client.enabled=true")).isEmpty();
    }

    @Test
    void theEditorShowsOnlyWhatTheUserMayRead() {
        publish("application", "a: 1");
        String text = "server.port: x\nvets.size: many\neureka.client.enabled: true";

        signInAsAdmin();
        assertThat(findingsInEditor(text)).contains("Affects gateway, vets.", "Affects vets.",
                "eureka.client.enabled is left over from Eureka.", "Replacement: roster.client.enabled.");

        browser = newBrowser();
        browser.signIn(userWith("{\"role\":\"editor\",\"kind\":\"items\",\"name\":\"application\"},"
                + "{\"role\":\"reader\",\"kind\":\"items\",\"name\":\"gateway\"}"));
        assertThat(findingsInEditor(text)).contains("Affects gateway.").doesNotContain("vets.\"", "in vets",
                ", vets", "Eureka");
    }

    private String findingsInEditor(String text) {
        open("/editor?item=application");
        browser.press(browser.page().getElementById("check"), Map.of("content", text));
        return browser.page().select("#assistance, #findings").text();
    }
}
