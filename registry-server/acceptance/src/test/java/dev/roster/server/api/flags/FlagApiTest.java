package dev.roster.server.api.flags;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.config.ConfigItem;
import dev.roster.api.flags.FeatureFlags;
import dev.roster.api.security.IssuedToken;
import dev.roster.client.flags.FlagJson;
import dev.roster.server.ServerTest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FlagApiTest extends ServerTest {
    private static final AtomicInteger NAMESPACES = new AtomicInteger();
    private static final String STAFF = "{\"context\":{\"staff\":true,\"name\":null}}";
    private static final String SET = """
            {"flags": {"new.banner": {
              "state": "ENABLED", "variants": {"on": true, "off": false}, "defaultVariant": "off",
              "targeting": {"if": [{"var": "staff"}, "on", null]}, "metadata": {"owner": "web"}}}}""";

    private final String namespace = "flags-" + NAMESPACES.incrementAndGet();
    private final String here = "/api/v1/namespaces/" + namespace;

    @BeforeEach
    void publishASet() {
        assertThat(call("PUT", "/configs/roster.flags.orders", document("json", SET)).statusCode()).isEqualTo(201);
    }

    @Test
    void evaluatesByOfrep() {
        call("PUT", "/configs/roster.flags.application", document("json", SET.replace("ENABLED", "DISABLED")));

        assertThat(evaluate("application,orders", "/new.banner", STAFF)).isEqualTo(
                """
                200 {"key":"new.banner","value":true,"variant":"on","reason":"TARGETING_MATCH","metadata":{"owner":"web"}}""");
        assertThat(evaluate("orders,application", "/new.banner", STAFF)).contains("DISABLED").doesNotContain("value");
        assertThat(evaluate("orders", "/other", "{}")).startsWith("404").contains("FLAG_NOT_FOUND");
        for (String body : List.of("", "{", "[]", "{\"context\":1}", "{}" + " ".repeat(70_000), "[".repeat(9000))) {
            assertThat(evaluate("orders", "/new.banner", body)).startsWith("400").contains("INVALID_CONTEXT");
        }
        for (String sets : List.of(",", "a,,b", "-", "a,".repeat(8) + "a")) {
            assertThat(evaluate(sets, "", "{}")).startsWith("400");
        }
        assertThat(read(send(asAdmin(here + "/flags?set=orders")), FeatureFlags.class).items().getFirst().lastUsedAt())
                .isNotNull();
    }

    @Test
    void servesAndSwitchesAYamlFlagWithASlashInItsKey() {
        String yaml = """
                # Shop
                flags:
                  shop/cart:v2:
                    state: ENABLED # since May
                    variants: {on: true, off: false}
                    defaultVariant: on
                """;
        String item = "/configs/roster.flags.shop";
        assertThat(call("POST", item + "/check", document("yaml", yaml)).body()).contains("\"publishable\":true");
        assertThat(call("PUT", item, document("yaml", yaml)).statusCode()).isEqualTo(201);
        assertThat(evaluate("shop", "/shop/cart:v2", "{}")).contains("\"value\":true,\"variant\":\"on\"");

        for (boolean enabled : List.of(false, true)) {
            call("PUT", "/flag-sets/shop/flags/shop~cart:v2/state", "{\"enabled\":" + enabled + "}");

            assertThat(evaluate("shop", "/shop/cart%3Av2", "{}")).contains(enabled ? "STATIC" : "DISABLED");
            assertThat(read(send(asAdmin(here + item)), ConfigItem.class).content())
                    .isEqualTo(enabled ? yaml : yaml.replace("ENABLED", "DISABLED"));
        }
    }

    @Test
    void importsAYamlFile() throws IOException {
        ByteArrayOutputStream zip = new ByteArrayOutputStream();
        try (ZipOutputStream out = new ZipOutputStream(zip)) {
            out.putNextEntry(new ZipEntry("roster.flags.shop.yml"));
            out.write("flags: {a: {state: DISABLED, variants: {on: true}}}".getBytes(StandardCharsets.UTF_8));
        }

        HttpResponse<String> report = send(
                asAdmin(here + "/config-imports").header("Content-Type", "application/octet-stream")
                        .POST(HttpRequest.BodyPublishers.ofByteArray(zip.toByteArray())));

        assertThat(evaluate("shop", "/a", "{}")).as(report.body()).contains("DISABLED");
    }

    @Test
    void checksAListOfFlags() {
        String list = """
                {"flags": [{"key": "a", "state": "ENABLED", "variants": {"on": true}},
                  {"key": "b", "state": "DISABLED", "variants": {"on": true}}]}""";
        String item = "/configs/roster.flags.shop";

        assertThat(call("POST", item + "/check", document("json", list)).body()).contains("\"publishable\":true");
        assertThat(call("PUT", item, document("json", list.replace("DISABLED", "OFF"))).body())
                .contains("\"line\":2", "ENABLED or DISABLED");
        assertThat(call("PUT", item, document("json", list)).statusCode()).isEqualTo(201);
    }

    @Test
    void showsADescriptionBesideTheMetadata() {
        call("PUT", "/configs/roster.flags.demo",
                document("json", SET.replace("\"state\"", "\"description\": \"Shows it\", \"state\"")));

        assertThat(send(asAdmin(here + "/flags?set=demo")).body()).contains("\"description\":\"Shows it\"");
    }

    @Test
    void warnsOfRulesThatCannotWorkButAcceptsThem() {
        String set = document("json", SET.replace("{\"var\": \"staff\"}, \"on\"", """
                {"starts_with": [{"var": "$flagd.flagkey"}, 4]}, {"fractional": ["email", ["on", 1], ["off", 1]]}"""));

        assertThat(call("POST", "/configs/roster.flags.odd/check", set).body()).contains("never has a value",
                "never matches", "a fixed key");
        assertThat(call("PUT", "/configs/roster.flags.odd", set).statusCode()).isEqualTo(201);
    }

    @Test
    void ignoresTheParametersOfEventStreams() {
        assertThat(evaluate("orders", "?flagConfigEtag=abc&flagConfigLastModified=1", STAFF)).startsWith("200");
    }

    @Test
    void theBulkTagChangesWithTheResults() {
        String tag = send(json(asAdmin(ofrep("orders")), "POST", STAFF)).headers().firstValue("ETag").orElseThrow();
        HttpRequest.Builder again = asAdmin(ofrep("orders")).header("If-None-Match", tag);

        assertThat(send(json(again.copy(), "POST", STAFF)).statusCode()).isEqualTo(304);
        assertThat(send(json(again, "POST", "{}")).body())
                .startsWith("{\"flags\":[{\"key\":\"new.banner\",\"value\":false");
    }

    @Test
    void anApplicationReadsOnlyItsOwnAndTheSharedSet() {
        call("PUT", "/applications/billing", "{}");
        String token = read(call("POST", "/applications/billing/tokens", "{\"description\":\"x\"}"), IssuedToken.class)
                .secret();

        assertThat(Stream.of(ofrep("application,billing"), ofrep("orders"), ofrep("orders,billing") + "/new.banner",
                here + "/flag-sets/orders/uses")
                .map(path -> send(json(withToken(get(path), token), "POST", "{}")).statusCode()))
                .containsExactly(200, 403, 403, 403);
        assertThat(send(json(get(ofrep("orders")), "POST", "{}")).statusCode()).isEqualTo(401);
        assertThat(read(send(withToken(get(here + "/flags"), token)), FeatureFlags.class).total()).isZero();
    }

    @Test
    void rejectsAWrongFlagWithItsPlaceAndWarnsOfASetWithoutReaders() {
        String item = "/configs/roster.flags.ordres";

        assertThat(call("PUT", item, document("json", SET.replace("\"on\", null", "\"onn\", null"))).body())
                .contains("\"status\":400", "\"line\":3", "\"column\":42", "one of the variants on, off");
        assertThat(call("PUT", item, document("text", "flags: {}")).body()).contains("JSON or YAML in flagd's format");
        assertThat(call("PUT", item, document("json", SET.replace("web", "{secret}x"))).statusCode()).isEqualTo(400);
        assertThat(call("POST", item + "/check", document("json", SET)).body()).contains("no instance of ordres");
        call("PUT", "/services/ordres/instances/a", "{\"host\":\"127.0.0.1\",\"port\":1}");
        assertThat(call("POST", item + "/check", document("json", SET)).body()).contains("\"findings\":[]");
    }

    @Test
    void theKillSwitchIsAPublicationUnderTheUsualRules() {
        String state = "/flag-sets/orders/flags/new.banner/state";
        send(json(asAdmin(here + "/publish-rules").header("If-Match", "*"), "PUT", "{\"reviewRequired\":true}"));

        assertThat(problem(call("PUT", state, "{\"enabled\":false}")).code()).isEqualTo("review-required");
        for (int i = 0; i < 2; i++) {
            assertThat(call("PUT", state, "{\"enabled\":false,\"emergency\":\"outage\"}").statusCode()).isEqualTo(204);
        }

        ConfigItem item = read(send(asAdmin(here + "/configs/roster.flags.orders")), ConfigItem.class);
        assertThat(item.version()).isEqualTo(2);
        assertThat(item.content()).isEqualTo(SET.replace("ENABLED", "DISABLED"));
    }

    @Test
    void aSetIsPromotedLikeAnyItem() {
        long revision = read(send(asAdmin(here + "/configs/roster.flags.orders")), ConfigItem.class).revision();

        HttpResponse<String> promoted = call("POST", "-prod/config-promotions",
                FlagJson.compact(
                        Map.of("from", namespace, "revision", revision, "items", List.of("roster.flags.orders"))));
        send(json(asAdmin(here + "-prod/change-sets/1/actions").header("If-Match", "*"), "POST",
                "{\"action\":\"publish\"}"));

        assertThat(send(asAdmin(here + "-prod/flags")).body()).as(promoted.body()).contains("new.banner");
    }

    private String ofrep(String sets) {
        return "/api/flags/" + namespace + "/" + sets + "/ofrep/v1/evaluate/flags";
    }

    private String evaluate(String sets, String key, String body) {
        HttpResponse<String> response = send(json(asAdmin(ofrep(sets) + key), "POST", body));
        return response.statusCode() + " " + response.body();
    }

    private HttpResponse<String> call(String method, String path, String body) {
        return send(json(asAdmin(here + path), method, body));
    }

    private static String document(String format, String content) {
        return FlagJson.compact(Map.of("format", format, "content", content));
    }
}
