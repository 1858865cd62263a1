package dev.roster.server.api.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.roster.api.Problem;
import dev.roster.api.config.ConfigCheck;
import dev.roster.api.config.ConfigDetails;
import dev.roster.api.config.ConfigFinding;
import dev.roster.api.config.ConfigHistoryPolicy;
import dev.roster.api.config.ConfigMetadata;
import dev.roster.api.config.ConfigSchema;
import dev.roster.api.config.MetadataBuild;
import dev.roster.api.config.SuppliedMetadata;
import dev.roster.api.security.IssuedToken;
import dev.roster.client.Credentials;
import dev.roster.client.PropertyMetadata;
import dev.roster.client.RosterClient;
import dev.roster.server.ServerTest;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class CheckApiTest extends ServerTest {
    private static final String BASE = "/api/v1/namespaces/";
    private static final String METADATA = "{\"properties\":[{\"name\":\"server.port\",\"type\":\"java.lang.Integer\"}]}";
    private static final String WRONG = "{\"format\":\"yaml\",\"content\":\"a: 1\\nserver:\\n  prot: 1\\n\"}";

    private HttpResponse<String> set(String path, String body) {
        return send(asAdmin(BASE + path).header("Content-Type", "application/octet-stream").method("POST",
                BodyPublishers.ofString(body)));
    }

    private HttpRequest.Builder put(String path, String body) {
        return json(asAdmin(BASE + path), "PUT", body);
    }

    @Test
    void deletesSuppliedMetadataWithItsApplication() {
        String application = "check-deletion/applications/orders";
        String metadata = "check-deletion/config-metadata/orders";
        send(put(metadata + "/supplied/policy", "{\"refuse\":true}"));
        assertThat(send(asAdmin(BASE + application).DELETE()).statusCode()).isEqualTo(404);
        assertThat(read(send(asAdmin(BASE + metadata)), ConfigMetadata.class).supplied())
                .isEqualTo(new SuppliedMetadata(true, List.of()));
        send(put(application, "{}"));

        assertThat(send(asAdmin(BASE + application).DELETE()).statusCode()).isEqualTo(204);

        assertThat(read(send(asAdmin(BASE + metadata)), ConfigMetadata.class).supplied())
                .isEqualTo(new SuppliedMetadata(false, List.of()));
    }

    @Test
    void comparesADocumentWithTheCurrentVersionWithoutTellingSecrets() {
        String item = "/api/v1/namespaces/check-comparison-test/configs/orders";
        String body = "{\"format\":\"properties\",\"content\":\"same=1\\npool=%s\\nword={secret}open\"}";
        Function<String, ConfigCheck> check = pool -> read(
                send(json(asAdmin(item + "/check"), "POST", body.formatted(pool))), ConfigCheck.class);
        assertThat(check.apply("5").comparison().differences()).hasSize(3);
        send(json(asAdmin(item), "PUT", body.formatted("5")));

        assertThat(check.apply("9").comparison().differences())
                .extracting(one -> one.name() + " " + one.from().value() + " " + one.to().value())
                .containsExactly("pool 5 9", "word {cipher}*** {cipher}***");
        assertThat(check.apply("9".repeat(300_000)).comparison().differences()).hasSize(2);
    }

    @Test
    void checksAgainstWhatTheApplicationSays() {
        ConfigMetadata known = read(set("check-1/config-metadata/orders", METADATA), ConfigMetadata.class);
        assertThat(known).isEqualTo(new ConfigMetadata("orders", 1, 1, false, new SuppliedMetadata(false, List.of())));

        ConfigCheck check = read(send(json(asAdmin(BASE + "check-1/configs/orders-test/check"), "POST", WRONG)),
                ConfigCheck.class);
        assertThat(check.publishable()).isTrue();
        assertThat(check.findings()).containsExactly(new ConfigFinding(ConfigFinding.Kind.UNKNOWN, 3, 3, "server.prot",
                "server.prot is unknown", "perhaps server.port", "server.port", false, null, null));

        set("check-1/config-metadata/orders?append=true&refuse=true", "{\"properties\":[{\"name\":\"a\"}]}");
        Problem refused = assertProblem(send(put("check-1/configs/orders", WRONG)), 400, "invalid-document");
        assertThat(refused.violations().getFirst().line()).isEqualTo(3);
        assertThat(send(asAdmin(BASE + "check-1/config-metadata/orders").DELETE()).statusCode()).isEqualTo(204);
        assertThat(read(send(asAdmin(BASE + "check-1/config-metadata/orders")), ConfigMetadata.class).number())
                .isZero();
        assertThat(send(put("check-1/configs/orders", WRONG)).statusCode()).isEqualTo(201);
        assertProblem(set("check-1/config-metadata/orders", "[]"), 400, "invalid-argument");
    }

    @Test
    void takesOnlyItsOwnMetadataFromAnApplicationAndAuditsOnlyWhatIsNew() {
        send(put("check-4/applications/orders", "{}"));
        String token = read(send(json(asAdmin(BASE + "check-4/applications/orders/tokens"), "POST",
                "{\"description\":\"test\"}")), IssuedToken.class).secret();
        PropertyMetadata metadata = new PropertyMetadata(
                List.of(METADATA.getBytes(StandardCharsets.UTF_8)), Map.of("orders.size", "java.lang.Integer"),
                Set.of("a.b"));
        try (RosterClient client = RosterClient.builder().address("http://127.0.0.1:" + port())
                .namespace("check-4").credentials(new Credentials.Token(token)).build()) {
            client.configs().supplyMetadata("orders", metadata);
            client.configs().supplyMetadata("orders", metadata);

            assertThatThrownBy(() -> client.configs().supplyMetadata("stock", metadata)).hasMessageContaining("(403)");
            assertThatThrownBy(() -> client.configs().supplyMetadata("orders-default", metadata))
                    .hasMessageContaining("(403)");
        }

        ConfigMetadata known = read(send(asAdmin(BASE + "check-4/config-metadata/orders")), ConfigMetadata.class);
        assertThat(known.number()).isZero();
        assertThat(known.supplied().builds()).extracting(MetadataBuild::suppliedBy, MetadataBuild::files,
                MetadataBuild::missingFiles, MetadataBuild::properties, MetadataBuild::names)
                .containsExactly(tuple("check-4:orders", 2, 0, 2, 1));
        await().untilAsserted(() -> assertThat(
                read(send(asAdmin("/api/v1/audit?action=config.supply-metadata&namespace=check-4")), JsonNode.class)
                        .get("items"))
                .as("one manifest and two files").hasSize(3));
        assertProblem(send(put("check-4/config-metadata/orders/supplied/policy", "{}")), 400, "invalid-argument");
    }

    @Test
    void checksAgainstTheSchemaOfTheItem() {
        String schema = "{\"schema\":\"{\\\"properties\\\":{\\\"a\\\":{\\\"type\\\":\\\"string\\\"}}}\"}";

        HttpResponse<String> made = send(put("check-2/configs/orders/schema", schema));
        assertThat(made.headers().firstValue("ETag")).contains("\"1\"");
        assertThat(read(send(asAdmin(BASE + "check-2/configs/orders/schema")), ConfigSchema.class).number())
                .isEqualTo(1);
        Problem refused = assertProblem(send(put("check-2/configs/orders", WRONG)), 400, "invalid-document");
        assertThat(refused.violations().getFirst().line()).isEqualTo(1);
        assertProblem(send(put("check-2/configs/orders/schema", schema)), 412, "version-mismatch");
        assertProblem(send(put("check-2/configs/orders/schema", "{\"schema\":\"{\\\"$ref\\\":\\\"http://x\\\"}\"}")
                .header("If-Match", "\"1\"")), 400, "invalid-argument");
        assertProblem(send(put("check-2/configs/orders/schema", "{}")), 400, "invalid-argument");
        assertThat(send(put("check-2/configs/orders/schema", "{\"schema\":\"\"}").header("If-Match", "\"1\""))
                .statusCode()).isEqualTo(200);
        assertThat(send(put("check-2/configs/orders", WRONG)).statusCode()).isEqualTo(201);
    }

    @Test
    void remembersWhatPeopleSayAndHowMuchToKeep() {
        ConfigDetails said = read(send(put("check-3/configs/orders/details",
                "{\"labels\":{\"team\":\"shop\"},\"owner\":\"ann\"}")), ConfigDetails.class);
        assertThat(said).isEqualTo(new ConfigDetails(Map.of("team", "shop"), "ann", null, 1));
        assertThat(read(send(asAdmin(BASE + "check-3/configs/orders/details")), ConfigDetails.class)).isEqualTo(said);
        assertProblem(send(put("check-3/configs/orders/details", "{}")), 412, "version-mismatch");
        assertProblem(send(put("check-3/configs/other/details", "{\"labels\":{\"Team\":\"x\"}}")), 400,
                "invalid-argument");

        assertThat(read(send(asAdmin(BASE + "check-3/history-policy")), ConfigHistoryPolicy.class).maxVersions())
                .isEqualTo(100);
        assertThat(read(send(put("check-3/history-policy", "{\"maxVersions\":5,\"maxAge\":\"P30D\"}")),
                ConfigHistoryPolicy.class)).isEqualTo(new ConfigHistoryPolicy(5, Duration.ofDays(30), 1));
        assertProblem(send(put("check-3/history-policy", "{\"maxVersions\":5}")), 412, "version-mismatch");
        assertProblem(send(put("check-3/history-policy", "{\"maxVersions\":1}").header("If-Match", "\"1\"")), 400,
                "invalid-argument");
    }

    private Problem assertProblem(HttpResponse<String> response, int status, String code) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        Problem problem = problem(response);
        assertThat(problem.code()).isEqualTo(code);
        return problem;
    }

    @Test
    void namesTheKindOfASyntaxErrorAndNoValueIfADocumentHasSecrets() {
        String body = "{\"format\":\"properties\",\"content\":\"a={secret}x\\nhunter2\\nhunter2\"}";

        assertThat(List.of(send(put("check-5/configs/orders", body)),
                send(json(asAdmin(BASE + "check-5/configs/orders/check"), "POST", body))))
                .allSatisfy(response -> assertThat(response.body())
                        .contains("Line 3, column 1: duplicate key, first at line 2").doesNotContain("hunter2"));
    }
}
