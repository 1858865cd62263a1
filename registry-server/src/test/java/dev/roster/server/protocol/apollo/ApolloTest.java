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
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ApolloTest extends ServerTest {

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
        publish("default/configs/ap-poll-east", "properties", "a=2");
        assertThat(second.join()).isGreaterThan(first);

        assertThat(send(asAdmin(ITEMS + "ap-poll-east").header("If-Match", "\"1\"").DELETE()).statusCode())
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
        assertThat(signed("application", "three", now).body()).contains("401", "fits no access key");
        assertThat(signed("application", "one", now - 61_000).body()).contains("401", "check the clocks");
        send(asAdmin(application).DELETE());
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
            PUT | /configs/a/default/application                                 | 405 | only read
            """)
    void refusesInClearWords(String method, String path, int status, String words) {
        HttpResponse<String> answer = send(ask(path).method(method, BodyPublishers.noBody()));

        assertThat(answer.statusCode()).isEqualTo(status);
        assertThat(answer.body()).contains(words);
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
