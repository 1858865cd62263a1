package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What the editor's script gets, and that the page shows the same without script. */
class EditorAssistanceTest extends EditingTest {
    private static final JsonMapper MAPPER = JsonMapper.builder().build();

    private void uploadMetadata() {
        assertThat(send(here("/config-metadata/orders").header("Content-Type", "application/octet-stream")
                .POST(BodyPublishers.ofString("""
                        {"properties": [{"name": "server.port", "type": "java.lang.Integer", "description": "Port."},
                          {"name": "server.on", "type": "java.lang.Boolean"}]}"""))).statusCode()).isEqualTo(200);
    }

    /** @param states each as name, state and optional detail, separated by slashes */
    private void report(String client, List<String> profiles, String... states) {
        String properties = Stream.of(states).map(state -> state.split("/", -1))
                .map(parts -> "{\"name\":\"%s\",\"state\":\"%s\",\"version\":1%s}".formatted(parts[0], parts[1],
                        parts.length > 2 ? ",\"detail\":\"" + parts[2] + "\"" : ""))
                .collect(Collectors.joining(","));
        String others = profiles.stream()
                .map(",{\"name\":\"orders-%s\",\"fetchedVersion\":1,\"appliedVersion\":1}"::formatted)
                .collect(Collectors.joining());
        call("PUT", "/config-reports/" + client, """
                {"application":"orders","items":[
                  {"name":"orders","fetchedVersion":1,"appliedVersion":1,"properties":[%s]}%s]}"""
                .formatted(properties, others));
    }

    private JsonNode assistance() {
        return MAPPER.readTree(browser.page().getElementById("assistance").wholeText());
    }

    private List<String> effects(String member) {
        return assistance().get("effects").valueStream()
                .map(effect -> effect.get("line") + " " + effect.get(member).asString()).toList();
    }

    @Test
    void servesTheKnownProperties() {
        uploadMetadata();

        browser.get("/console/ns/" + namespace + "/editor/properties?item=orders-prod");

        assertThat(MAPPER.readTree(browser.body())).isEqualTo(MAPPER.readTree("""
                {"properties": [{"name": "server.on", "type": "java.lang.Boolean", "values": ["true", "false"]},
                  {"name": "server.port", "type": "java.lang.Integer", "description": "Port."}], "complete": true}"""));
    }

    @Test
    void marksFindingsAndOffersAFix() {
        uploadMetadata();

        edit("server:\n  prot: 1\n  \"on\": maybe\n");

        assertThat(assistance().get("findings")).isEqualTo(MAPPER.readTree("""
                [{"line": 2, "column": 3, "endLine": 2, "endColumn": 7, "severity": "warning",
                  "message": "Unknown property server.prot. Did you mean server.port?",
                  "fix": {"line": 2, "column": 3, "endLine": 2, "endColumn": 7, "text": "port",
                    "label": "Change prot to port"}},
                 {"line": 3, "column": 9, "endLine": 3, "endColumn": 14, "severity": "warning",
                  "message": "Invalid value for server.on. Use true or false."}]"""));
        assertThat(text("#findings")).contains("Line 2, column 3: unknown property", "Did you mean server.port?");
    }

    @Test
    void marksASyntaxErrorAndQuotesNoLineIfThereAreSecrets() {
        edit("a: 1\npassword: {secret}hunter2\n");

        assertThat(assistance().get("findings")).singleElement().asString().contains("\"line\":2,\"column\":19",
                "\"severity\":\"error\"", "A secret without quotes");
        assertThat(text("#content-error, #assistance, #findings")).doesNotContain("hunter2");
    }

    @Test
    void predictsOnlyWhatClientsHaveReported() {
        report("one", List.of(), "live/in_effect", "half/in_effect", "pool-size/needs_restart/bean 'pool'",
                "env/overridden/set by an environment variable", "back/in_effect/same value as at startup",
                "idle/not_used", "hosts/in_effect");
        report("two", List.of(), "live/in_effect", "back/in_effect/same value as at startup", "idle/not_used",
                "hosts/in_effect");

        edit(FIRST + "live: 1\nhalf: 1\npoolSize: 1\nenv: 1\nback: 1\nidle: 1\nnew: 1\nhosts: [a, b]\n# comment\n");

        assertThat(effects("kind")).containsExactly("3 live", "4 unknown", "5 restart", "6 overridden", "7 unknown",
                "8 unused", "9 unknown", "10 live");
        assertThat(effects("label")).contains("4 At once in 1 of 2", "6 Overridden in 1 of 2");
        assertThat(text("#effect")).contains("poolSize not set → 1 Needs restart "
                + "Its last change needed a restart in 1 client: bean 'pool'. Unknown for 1 client",
                "Overridden in 1 client: set by an environment variable.");
    }

    @Test
    void namesTheItemOrDocumentThatOverridesAChange() {
        publish("application", "weaker: 0\n");
        publish("orders-prod", "weaker-not: 0\nmaxSize: 0\nhosts: [x]\n");
        report("one", List.of("prod"));

        edit(FIRST + """
                weaker: 1
                max-size: 1
                hosts:
                - a
                - b
                twice: 1
                ---
                twice: 2
                ---
                spring.config.activate.on-profile: dev
                debug: true
                """);

        assertThat(effects("kind")).containsExactly("3 unknown", "4 overridden", "6 overridden", "7 overridden",
                "8 overridden", "10 unknown", "12 unknown", "13 unused");
        assertThat(effects("detail")).contains("4 Overridden in 1 client: set by item orders-prod, line 2.",
                "7 Overridden in 1 client: set by item orders-prod, line 3.",
                "8 Overridden in 1 client: set by item orders, line 10.");
    }

    @Test
    void claimsNoOverrideThatDependsOnTheOrderOfProfiles() {
        publish("orders-a", "x: 1\n");
        publish("orders-b", "x: 2\n");
        report("one", List.of("a", "b"));
        open("/editor?item=orders-a");

        press("check", Map.of("content", "x: 3\n"));

        assertThat(effects("kind")).containsExactly("1 unknown");
    }

    @Test
    void usesNoItemThatTheUserMayNotRead() {
        publish("application-prod", "x: 1\n");
        publish("orders-prod", "b: 9\n");
        report("one", List.of("prod"));
        call("PUT", "/grants/user:" + user("orders-only-editor", "none"),
                "{\"grants\":[{\"role\":\"editor\",\"kind\":\"items\",\"name\":\"orders\"}]}");
        browser = newBrowser().signIn("orders-only-editor");

        edit(MINE);

        assertThat(effects("kind")).containsExactly("2 unknown");
        browser.get("/console/ns/" + namespace + "/editor/properties?item=orders-prod");
        assertThat(browser.status()).isEqualTo(403);
    }

    @Test
    void callsNoDocumentInactiveIfAProfileIsHidden() {
        report("one", List.of("prod"), "x/in_effect");
        report("two", List.of(), "x/in_effect");
        call("PUT", "/grants/user:" + user("no-profiles-editor", "none"),
                "{\"grants\":[{\"role\":\"editor\",\"kind\":\"items\",\"name\":\"orders\"}]}");
        browser = newBrowser().signIn("no-profiles-editor");

        edit(FIRST + "---\nspring.config.activate.on-profile: prod\nx: 1\n");

        assertThat(effects("label")).contains("5 Effect unknown");
        assertThat(text("#effect")).doesNotContain("not active");
    }

    @Test
    void usesTheForecastUnlessAClientHasObservedTheProperty() {
        report("one", List.of(), "y/overridden", "z/needs_restart");
        call("PUT", "/config-metadata/orders/supplied/forecast", """
                {"groups":[{"state":"in_effect","names":["x","y","z"]},
                  {"state":"needs_restart","detail":"bean 'pool'","names":["w"]}]}""");

        edit(FIRST + "w: 1\nx: 1\ny: 1\nz: 1\nother: 1\n");

        assertThat(effects("kind")).containsExactly("3 restart", "4 live", "5 overridden", "6 restart", "7 unknown");
        assertThat(effects("detail")).contains("3 Expected to need a restart in 1 client: bean 'pool'.",
                "6 Its last change needed a restart in 1 client.");
    }

    @Test
    void doesNotPredictARemovalFromAChangeOfTheValue() {
        report("one", List.of(), "b/in_effect");

        edit(FIRST.lines().findFirst().orElseThrow() + "\n");

        assertThat(browser.page().select("#effect .status").eachText()).containsExactly("Effect unknown");
    }

    @Test
    void doesNotPredictAConditionThatOnlyTheApplicationCanEvaluate() {
        report("one", List.of("prod"), "x/in_effect", "y/in_effect", "z/in_effect");

        edit(FIRST + """
                ---
                spring.config.activate.on-profile: prod
                x: 1
                ---
                spring.config.activate.on-cloud-platform: kubernetes
                y: 1
                ---
                spring.config.activate.on-profile: ${stage}
                z: 1
                """);

        assertThat(effects("kind")).contains("5 live", "8 unknown", "11 unknown");
    }

    @ParameterizedTest
    @ValueSource(strings = {"imported", "ninth"})
    void doesNotPredictAConditionForAReaderThatWasSkipped(String reader) {
        if (reader.equals("imported")) {
            call("PUT", "/config-reports/one", """
                    {"application":"billing","items":[{"name":"orders","fetchedVersion":1,"appliedVersion":1,
                      "properties":[{"name":"x","state":"in_effect","version":1},
                        {"name":"y","state":"in_effect","version":1}]}]}""");
        } else {
            IntStream.range(0, 9).forEach(i -> report("c" + i, List.of("p" + i), "x/in_effect", "y/in_effect"));
        }

        edit(FIRST + "x: 1\ny: 1\n---\nspring.config.activate.on-profile: dev\ny: 2\n");

        assertThat(effects("kind")).contains("3 live", "4 unknown", "7 unknown");
    }

    @Test
    void repeatsNoItemNameFromAReport() {
        report("one", List.of(), "x/overridden/set by item 'payroll'");

        edit(FIRST + "x: 1\n");

        assertThat(effects("detail")).containsExactly("3 Overridden in 1 client: set by another item.");
    }

    @Test
    void limitsFindingsAndEffects() {
        uploadMetadata();

        edit(IntStream.range(0, 600).mapToObj("server.x%d: 1\n"::formatted).collect(Collectors.joining()));

        assertThat(assistance().get("findings")).hasSize(200);
        assertThat(assistance().get("effects").size()).isBetween(1, 100);
        assertThat(assistance().get("complete").asBoolean()).isFalse();
        assertThat(browser.page().select("#findings [data-line]")).hasSize(500);
        assertThat(browser.page().select("#effect dt")).hasSize(100);
    }
}
