package dev.roster.server.api.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.User;
import dev.roster.server.protocol.Protocol;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The same rules hold for every way to change an item. */
class WriteRulesApiTest extends NamespaceTest {

    private static final String MASK = "{cipher}***";
    private static final String POOL = "{'type': 'object', 'required': ['pool'], 'properties': {'pool': {'type': 'object',"
            + " 'properties': {'max-size': {'type': 'integer', 'maximum': 50}}}}}";

    @Test
    void aPromotedGrayReleaseCanBeRolledBack() {
        admin().ok("PUT", "/history-policy", "{'maxVersions': 2}");
        admin().publish("orders", "yaml", "a: good\n");
        long staged = admin().startGray("orders", "yaml", "a: bad\n");
        admin().ok("POST", "/configs/orders/gray-releases/" + staged + "/actions", "{'action': 'promote'}");

        admin().ok("POST", "/configs/orders/rollback", "{'toVersion': 1}");

        assertThat(admin().content("orders")).isEqualTo("a: good\n");
    }

    @Test
    void undeleteBringsNoAbortedText() {
        admin().ok("PUT", "/history-policy", "{'maxVersions': 2}");
        admin().publish("orders", "yaml", "a: good\n");
        long staged = admin().startGray("orders", "yaml", "a: bad\n");
        admin().ok("POST", "/configs/orders/gray-releases/" + staged + "/actions", "{'action': 'abort'}");
        admin().ok("DELETE", "/configs/orders", "");

        send(json(withToken(get("/api/v1/namespaces/" + namespace + "/configs/orders/undelete"), adminToken())
                .header("If-Match", "\"3\""), "POST", "{}"));

        assertThat(admin().content("orders")).isEqualTo("a: good\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            yaml       | pool.max-size: 500                  | 400
            yaml       | pool: {maxSize: 500}                | 400
            yaml       | pool: {max-size: 5, max_size: 500}  | 400
            properties | POOL.MAX_SIZE=500                   | 400
            yaml       | # nothing                           | 400
            text       | pool.max-size: 500                  | 400
            yaml       | pool.max-size: 5                    | 201
            """)
    void aSchemaSeesPropertiesAsSpringBindsThem(String format, String content, int status) {
        setSchema(admin(), "orders");

        HttpResponse<String> response = admin().call("PUT", "/configs/orders", "{" + document(format, content) + "}");

        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(response.body().contains("maximum")).isEqualTo(content.contains("500") && !format.equals("text"));
    }

    private static void setSchema(User admin, String item) {
        admin.ok("PUT", "/configs/" + item + "/schema",
                "{'schema': " + JsonMapper.shared().writeValueAsString(POOL.replace('\'', '"')) + "}");
    }

    @Test
    void everyUserWhoSavedADraftIsAnAuthor() {
        User ann = user("ann", "editor", false);
        User bob = user("bob", "editor", false);
        requireReview();
        long set = ann.createSet();
        bob.draft(set, "orders", "yaml", "limit: 999\n");
        ann.draft(set, "orders", "yaml", "limit: 999\nother: 1\n");
        ann.act(set, "request_review");

        assertThat(bob.act(set, "approve").body()).contains("review-required");
        assertThat(admin().act(set, "approve").statusCode()).isEqualTo(200);
    }

    @Test
    void theApprovalOfADeletedUserNeedsANewDecision() {
        User ann = user("ann", "editor", false);
        User bob = user("bob", "editor", false);
        requireReview();
        long set = ann.createSet();
        ann.draft(set, "orders", "yaml", "a: 1\n");
        ann.act(set, "request_review");
        bob.act(set, "approve");
        admin().ok("DELETE", "/api/v1/users/" + bob.name, "");
        user("bob", "editor", false);

        assertThat(ann.act(set, "publish").statusCode()).isEqualTo(409);
        assertThat(admin().act(set, "approve").statusCode()).isEqualTo(200);
        assertThat(ann.act(set, "publish").statusCode()).isEqualTo(200);
    }

    @Test
    void lookupLabelsChangeOnlyOnPurposeAndNotPastReview() {
        User ann = user("ann", "editor", false);
        ann.publish("shared", "properties", "a=1\n");
        ann.ok("PUT", "/configs/shared/details", "{'labels': {'apollo/public': 'true'}}");
        requireReview();

        assertThat(setDetails(ann, "{'owner': 'team'}").body()).contains("apollo/public");
        assertThat(setDetails(ann, "{'labels': {'apollo/cluster': 'east'}}").statusCode()).isEqualTo(409);
        assertThat(setDetails(admin(), "{'labels': {'apollo/public': ''}, 'emergency': 'Wrong label'}").body())
                .contains("\"labels\":{}");
    }

    private HttpResponse<String> setDetails(User user, String body) {
        return send(json(withToken(get("/api/v1/namespaces/" + namespace + "/configs/shared/details"), user.token())
                .header("If-Match", "*"), "PUT", body.replace('\'', '"')));
    }

    @Test
    void anImportNamesAndSkipsWhatTheNamespaceRejects() {
        User source = admin().in(namespace + "-source");
        source.publish("good", "yaml", "a: 1\n");
        source.publish("sealed", "yaml", "a: '{secret}x'\n");
        source.publish("pooled", "yaml", "pool: {max-size: 500}\n");
        setSchema(admin(), "pooled");
        byte[] export = export(source, namespace + "-source");

        JsonNode preview = read(importing(export, "preview=true"), JsonNode.class);

        assertThat(preview.get("items").valueStream().filter(item -> item.get("outcome").asString().equals("malformed"))
                .map(item -> item.get("name").asString())).containsExactlyInAnyOrder("sealed", "pooled");
        assertThat(importing(export, "preview=false").body()).contains("pooled");
        assertThat(read(importing(export, "skipMalformed=true"), JsonNode.class).get("created").asInt()).isOne();
    }

    @Test
    void anImportsPreviewKnowsTheQuota() {
        User source = admin().in(namespace + "-source");
        source.publish("one", "yaml", "a: 1\n");
        source.publish("two", "yaml", "a: 1\n");
        admin().ok("PUT", "/quota", "{'items': 1}");

        assertThat(importing(export(source, namespace + "-source"), "preview=true").body()).contains("quota");
    }

    @Test
    void exportsAndCopiesCarrySchemas() {
        User source = admin().in(namespace + "-source");
        source.publish("orders", "yaml", "pool: {max-size: 5}\n");
        setSchema(source, "orders");

        importing(export(source, namespace + "-source"), "preview=false");
        admin().in(namespace + "-copy").ok("POST", "/config-copies", "{'from': '" + namespace + "-source'}");

        assertThat(admin().read("/configs/orders/schema").toString()).contains("max-size");
        assertThat(admin().in(namespace + "-copy").read("/configs/orders/schema").toString()).contains("max-size");
    }

    private byte[] export(User user, String from) {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client
                    .sendAsync(withToken(get("/api/v1/namespaces/" + from + "/config-export"), user.token()).build(),
                            HttpResponse.BodyHandlers.ofByteArray())
                    .join().body();
        }
    }

    private HttpResponse<String> importing(byte[] archive, String query) {
        return send(withToken(get("/api/v1/namespaces/" + namespace + "/config-imports?" + query), adminToken())
                .header("Content-Type", "application/octet-stream")
                .POST(HttpRequest.BodyPublishers.ofByteArray(archive)));
    }

    @Test
    void aPreviewNamesTheClientsThatWillRejectASecret() {
        admin().publish("orders", "yaml", "a: 1\n");
        String report = "{'application': 'orders', 'items': [{'name': 'orders', 'fetchedVersion': 1, 'appliedVersion': 1}]}";
        user("blind", "application", false).ok("PUT", "/config-reports/one", report);
        user("seeing", "application", true).ok("PUT", "/config-reports/two", report);
        String document = document("yaml", "a: '{secret}x'\n");

        JsonNode check = admin().ok("POST", "/configs/orders/check", "{" + document + "}");

        assertThat(check.at("/rejections/0/clients").asInt(0)).isOne();
        JsonNode preview = admin().ok("POST", "/config-changes/preview",
                "{'changes': [{'name': 'orders', 'action': 'publish', 'expectedVersion': 1, " + document + "}]}");
        assertThat(preview.get("rejections")).isEqualTo(check.get("rejections"));
        assertThat(preview.at("/changes/0/after").asString()).contains(MASK);
        assertThat(admin().content("orders")).isEqualTo("a: 1\n");
    }

    @Test
    void aPreviewNamesTheClientsThatWillRejectAType() {
        admin().publish("application", "yaml", "a: 1\n");
        send(withToken(get("/api/v1/namespaces/" + namespace + "/config-metadata/orders"), adminToken())
                .header("Content-Type", "application/octet-stream").POST(HttpRequest.BodyPublishers
                        .ofString("{\"properties\": [{\"name\": \"timeout\", \"type\": \"java.time.Duration\"}]}")));
        admin().ok("PUT", "/config-reports/one",
                "{'application': 'orders', 'items': [{'name': 'application', 'fetchedVersion': 1}]}");

        assertThat(admin().ok("POST", "/configs/application/check", "{" + document("yaml", "timeout: soon\n") + "}")
                .at("/rejections/0/application").asString("")).isEqualTo("orders");
    }

    @Test
    void theAuditLogShowsWhatWasLost() {
        admin().in(namespace + "-source").publish("orders", "yaml", "a: 2\n");
        admin().publish("orders", "yaml", "a: 1\n");
        admin().ok("POST", "/config-copies", "{'from': '" + namespace + "-source', 'conflict': 'overwrite'}");
        admin().ok("PUT", "/configs/orders/details", "{'owner': 'team-a'}");
        admin().ok("PUT", "/history-policy", "{'maxVersions': 7}");
        setSchema(admin(), "orders");

        Awaitility.await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(admin().read("/api/v1/audit?namespace=" + namespace).toString())
                        .contains("deleted before version 2", "owner team-a", "100 versions", "7 versions",
                                "schema of " + namespace));
    }

    @Test
    void parallelRequestsStayWithinAQuota() {
        admin().ok("PUT", "/quota", "{'instances': 3, 'items': 3}");
        User admin = admin();
        for (String call : List.of("/services/s/instances/i%d {'host': '127.0.0.1', 'port': 1}",
                "/configs/i%d {'format': 'text', 'content': 'x'}")) {
            try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
                List<CompletableFuture<Integer>> calls = IntStream.range(0, 20)
                        .mapToObj(i -> call.formatted(i).split(" ", 2))
                        .map(parts -> CompletableFuture.supplyAsync(() -> admin.status("PUT", parts[0], parts[1]),
                                threads))
                        .toList();
                assertThat(calls.stream().map(CompletableFuture::join).filter(status -> status < 300)).as(call)
                        .hasSize(3);
            }
        }
    }

    @Test
    void aNamespaceThatGivesAccessIsNotDeleted() {
        user("ann", "none", false, "{'role': 'editor'}");
        HttpRequest.Builder deletion = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port(Protocol.NACOS)
                + "/nacos/v1/console/namespaces?namespaceId=" + namespace + "&accessToken=" + adminToken())).DELETE();

        assertThat(send(deletion).body()).contains("grants");
        admin().ok("DELETE", "/grants/user:ann-" + namespace, "");
        assertThat(send(deletion).body()).isEqualTo("true");
    }

    @Test
    void aDeeplyNestedManifestIsRejectedWhereItGetsTooDeep() {
        String nested = "a: " + "[".repeat(200_000);

        assertThat(admin().call("POST", "/api/v1/manifests/preview", "{'files': {'a.yml': '" + nested + "'}}").body())
                .contains("more than 50 levels");
    }

    @Test
    void theFlagsOfARequestShareOneBudget() {
        String slow = "{'state': 'ENABLED', 'variants': {'true': 1, 'false': 0}, 'defaultVariant': 'false',"
                + " 'targeting': {'some': [{'var': 'list'}, {'==': [{'var': ''}, 1]}]}}";
        admin().publish("roster.flags.orders", "json", IntStream.range(0, 200).mapToObj(i -> "'f" + i + "': " + slow)
                .collect(Collectors.joining(", ", "{'flags': {",
                        ", 'z': {'state': 'ENABLED', 'variants': {'true': 1, 'false': 0}, 'targeting': {'==': [1, 1]}}}}")));

        JsonNode results = admin().ok("POST", "/api/flags/" + namespace + "/orders/ofrep/v1/evaluate/flags",
                "{'context': {'list': [" + "0,".repeat(10_000) + "0]}}").get("flags");

        assertThat(results.valueStream().filter(flag -> flag.has("errorCode")).count()).isBetween(150L, 199L);
        assertThat(results.get(200).get("value").asInt()).isOne();
    }
}
