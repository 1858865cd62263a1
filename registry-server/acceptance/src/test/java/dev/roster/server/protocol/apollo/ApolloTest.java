package dev.roster.server.protocol.apollo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.ServerTest;
import dev.roster.server.protocol.Protocol;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ApolloTest extends ServerTest {

    private static final String APPS = "envs/pro/apps/";
    private static final String ITEMS = "/api/v1/namespaces/default/configs/";

    @Test
    void tellsAnybodyWhereTheMembersAreAndNothingElse() {
        assertThat(send(anonymous("/services/config")).body()).contains(":" + port(Protocol.APOLLO) + "/\"");
        assertThat(send(anonymous("/configs/ap-any/default/application")).statusCode()).isEqualTo(401);
    }

    @Test
    void servesAnItemInEachForm() {
        publish("default/configs/ap-forms.db", "yaml", "a:\n  b: ü\n");
        String path = "/ap-forms/default/db";

        assertThat(send(ask("/configfiles/json" + path)).body()).isEqualTo("{\"a.b\":\"ü\"}");
        assertThat(send(ask("/configfiles" + path + ".properties")).body()).startsWith("a.b");
        assertThat(send(ask("/configfiles/raw" + path + ".yml?ip=odd")).body()).isEqualTo("a:\n  b: ü\n");
        String key = read(send(ask("/configs" + path)), JsonNode.class).required("releaseKey").asString();
        assertThat(send(ask("/configs" + path + "?releaseKey=" + key)).statusCode()).isEqualTo(304);
    }

    @Test
    void notifiesOfAnOverrideThatComesAndGoesAndCorrectsAForeignId() {
        publish("default/configs/ap-poll", "properties", "a=1");
        long first = poll(Long.MAX_VALUE);

        CompletableFuture<Long> second = CompletableFuture.supplyAsync(() -> poll(first), Thread::startVirtualThread);
        publish("default/configs/AP-poll-East", "properties", "a=2");
        assertThat(second.join()).isGreaterThan(first);

        assertThat(send(asAdmin(ITEMS + "AP-poll-East").header("If-Match", "\"1\"").DELETE()).statusCode())
                .isLessThan(300);
        assertThat(poll(second.join())).isGreaterThan(second.join());
    }

    @Test
    void aKeyHasTheRightsOfItsToken() {
        String application = "/api/v1/namespaces/default/applications/ap-key";
        send(json(asAdmin(application), "PUT", "{}"));
        String token = read(send(json(asAdmin(application + "/tokens"), "POST", "{\"description\": \"key\"}")),
                JsonNode.class)
                .required("secret").asString();
        publish("default/configs/ap-key", "properties", "a=1");
        publish("default/configs/ap-key.other", "properties", "a=2");
        publish("apollo-keys/configs/ap-key", "properties",
                "old={secret}one %1$s\nnew={secret}two %1$s\nopen=three %1$s".formatted(token));
        long now = System.currentTimeMillis();

        assertThat(signed("application", "one", now).statusCode()).isEqualTo(200);
        assertThat(signed("application?label=a%20b", "two", now).statusCode()).isEqualTo(200);
        assertThat(signed("other", "one", now).statusCode()).isEqualTo(403);
        assertThat(signed("application", "three", now).body()).contains("401", "matches no access key");
        assertThat(signed("application", "one", now - 61_000).body()).contains("401", "check the clocks");
        send(asAdmin(application + "?confirm=ap-key").DELETE());
        assertThat(signed("application", "one", now).body()).contains("401", "revoked");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GET | /notifications                                                 | 404 | Ask for
            GET | /configs/ap-none/default/application                           | 404 | No item in default
            GET | /configs/*/default/*                                           | 404 | No item in default
            GET | /notifications/v2?cluster=b                                    | 400 | appId
            GET | /notifications/v2?appId=a&cluster=b                            | 400 | a JSON list
            GET | /notifications/v2?appId=a&cluster=b&notifications=%5B          | 400 | a JSON list
            GET | /notifications/v2?appId=a&cluster=b&notifications=%5B%7B%7D%5D | 400 | a JSON list
            PUT | /configs/a/default/application                                 | 405 | read-only
            """)
    void refusesInClearWords(String method, String path, int status, String words) {
        HttpResponse<String> answer = send(ask(path).method(method, BodyPublishers.noBody()));

        assertThat(answer.statusCode()).isEqualTo(status);
        assertThat(answer.body()).contains(words);
    }

    @Test
    void aPipelineEditsPublishesAndRollsBack() {
        publish("default/configs/ap-pipe", "properties", "a=1\nb=2\npassword={secret}old\n");
        String namespace = APPS + "AP-pipe/clusters/default/namespaces/application";
        String reader = read(send(json(asAdmin("/api/v1/tokens"), "POST", """
                {"description": "Apollo client", "role": "reader", "secrets": true}""")), JsonNode.class)
                .required("secret").asString();
        HttpRequest.Builder served = withToken(anonymous("/configfiles/json/ap-pipe/default/application"), reader);
        String before = "{\"a\":\"1\",\"b\":\"2\",\"password\":\"old\"}";

        open(200, "PUT", namespace + "/items/password", "{'key': 'password', 'value': 'hidden'}");
        open(200, "POST", namespace + "/items", "{'key': 'c/d', 'value': 3, 'comment': 'why'}");
        open(400, "POST", namespace + "/items", "{'key': 'a', 'value': 'again'}");
        open(200, "DELETE", namespace + "/items/b?operator=ci", "");
        assertThat(open(200, "GET", namespace + "/encodedItems/Yy9k", "")).contains("\"why\"", "\"3\"");
        assertThat(send(served).body()).isEqualTo(before);

        String release = open(200, "POST", namespace + "/releases", "{'releaseTitle': 'build 7'}");
        assertThat(release).contains("build 7").doesNotContain("hidden");
        assertThat(send(served).body()).isEqualTo("{\"a\":\"1\",\"password\":\"hidden\",\"c/d\":\"3\"}");
        Awaitility.await("the audit log may lag by a second").atMost(PATIENCE)
                .untilAsserted(() -> assertThat(send(asAdmin("/api/v1/audit?action=config.publish")).body())
                        .contains(namespace + "/releases"));

        String rollback = "envs/PRO/releases/" + JsonMapper.shared().readTree(release).required("id") + "/rollback";
        open(200, "PUT", rollback, "");
        assertThat(send(served).body()).as("secrets stay").isEqualTo(before.replace("old", "hidden"));
        assertThat(open(400, "PUT", rollback, "")).contains("active release");
        assertThat(send(anonymous("/openapi/v1/" + namespace)).statusCode()).isEqualTo(401);
        assertThat(open(400, "GET", namespace.replace("/pro/", "/DEV/"), ""))
                .contains("roster.protocol.apollo.environment");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            GET    | a                | ""                               | 404 | no item
            GET    | a*               | ""                               | 400 | letters
            GET    | a/items?size=0   | ""                               | 400 | size
            POST   | a/items          | {                                | 400 | JSON
            POST   | a/items          | ""                               | 400 | value
            POST   | a/items          | {'value': ''}                    | 400 | key
            PUT    | a/items/b        | {'key': 'b', 'value': ''}        | 404 | no key b
            PUT    | a/items/b        | {'key': 'c', 'value': ''}        | 400 | in the path
            DELETE | a/encodedItems/* | ""                               | 400 | Base64
            POST   | a.json/items     | {'key': 'b', 'value': ''}        | 400 | content
            POST   | a.json/items     | {'key': 'content', 'value': '{'} | 400 | ine 1
            POST   | a/releases       | []                               | 400 | releaseTitle
            POST   | a/releases       | {'releaseTitle': 'a'}            | 404 | no item
            POST   | a/branches       | {}                               | 404 | Roster serves
            """)
    void theOpenApiRejectsBadInputAndChangesNothing(String method, String path, String body, int status, String words) {
        String namespaces = APPS + "ap-odd/clusters/default/namespaces";

        assertThat(open(status, method, namespaces + "/" + path, body)).contains(words);
        assertThat(open(200, "GET", namespaces, "")).isEqualTo("[]");
    }

    @Test
    void parallelPipelinesLoseNoKey() {
        String namespace = APPS + "ap-parallel/clusters/default/namespaces/application";

        Stream.of("a", "b", "c", "d").map(key -> CompletableFuture.runAsync(() -> {
            open(200, "POST", namespace + "/items", "{'key': '" + key + "', 'value': '1'}");
            open(200, "POST", namespace + "/releases", "{'releaseTitle': 'one of four'}");
        }, Thread::startVirtualThread)).toList().forEach(CompletableFuture::join);

        assertThat(send(ask("/configfiles/ap-parallel/default/application")).body()).contains("a=1", "b=1", "c=1",
                "d=1");
    }

    private String open(int status, String method, String path, String body) {
        HttpResponse<String> response = send(
                json(anonymous("/openapi/v1/" + path).header("Authorization", adminToken()),
                        method, body.replace('\'', '"')));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        return response.body();
    }

    private long poll(long known) {
        String list = "[{\"namespaceName\": \"application.properties\", \"notificationId\": " + known + "}]";
        HttpRequest.Builder request = ask(
                "/notifications/v2?appId=ap-poll&cluster=east&notifications=" + URLEncoder.encode(list, UTF_8));
        HttpResponse<String> answer = Awaitility.await("the signal of an earlier change may end a poll")
                .atMost(PATIENCE)
                .until(() -> send(request), one -> one.statusCode() != 304);
        JsonNode notification = read(answer, JsonNode.class).required(0);
        assertThat(notification.required("namespaceName").asString()).isEqualTo("application");
        return notification.required("notificationId").asLong();
    }

    private HttpResponse<String> signed(String namespace, String secret, long millis) {
        String path = "/configs/ap-key/default/" + namespace;
        return send(anonymous(path).header("Timestamp", Long.toString(millis))
                .header("Authorization", "Apollo ap-key:" + Signatures.sign(secret, millis + "\n" + path)));
    }

    private void publish(String path, String format, String content) {
        String body = JsonMapper.shared().writeValueAsString(Map.of("format", format, "content", content));
        HttpResponse<String> answer = send(json(asAdmin("/api/v1/namespaces/" + path), "PUT", body));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(201);
    }

    private HttpRequest.Builder ask(String path) {
        return withToken(anonymous(path), adminToken());
    }

    private HttpRequest.Builder anonymous(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port(Protocol.APOLLO) + path)).timeout(PATIENCE);
    }
}
