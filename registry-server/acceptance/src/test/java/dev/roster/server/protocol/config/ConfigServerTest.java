package dev.roster.server.protocol.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.ServerTest;
import dev.roster.server.protocol.Protocol;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The port for clients of Spring Cloud Config. Its answers are compared with those of the original in {@code system-tests}. */
class ConfigServerTest extends ServerTest {
    private static final String V2 = "application/vnd.spring-cloud.config-server.v2+json";

    @Test
    void answersInEveryForm() {
        publish("cs-forms", "yaml", "cs:\n  port: 80\n  url: http://x:${cs.port}\n  hosts: [a, b]\n  old: [a]");
        publish("cs-forms-dev", "json", "{\"cs\": {\"hosts\": [\"c\"], \"old\": []}}");
        publish("cs.nginx-dev.conf", "text", "listen ${cs.port}; ${user.home}");

        HttpResponse<String> withOrigins = send(ask("/cs-forms/dev%2Ceu/main").header("Accept", V2));
        assertThat(withOrigins.headers().firstValue("Content-Type")).contains(V2);
        assertThat(withOrigins.body()).contains("\"profiles\":[\"dev,eu\"],\"label\":\"main\"",
                "\"cs.port\":{\"value\":80,\"origin\":\"2:9\"}");
        assertThat(body("/cs-forms/dev")).contains("\"label\":null", "\"cs.url\":\"http://x:${cs.port}\"");
        assertThat(body("/cs-forms-dev.json"))
                .contains("\"cs\":{\"port\":80,\"url\":\"http://x:80\",\"old\":\"\",\"hosts\":[\"c\"]}");
        assertThat(body("/main/cs-forms-dev.yml"))
                .contains("cs:\n  port: 80\n  url: http://x:80\n  old: ''\n  hosts:\n  - c\n");
        assertThat(body("/cs-forms-dev.properties?resolvePlaceholders=false")).contains("cs.url: http://x:${cs.port}")
                .doesNotContain("hosts[1]");
        assertThat(body("/cs-forms/dev/main/cs/nginx.conf")).isEqualTo("listen 80; ${user.home}");
        assertThat(
                send(ask("/cs-forms/dev/cs(_)nginx.conf?useDefaultLabel").header("Accept", "application/octet-stream"))
                        .body())
                .startsWith("listen ${cs.port}");
    }

    @Test
    void saysThatNothingHasChangedUntilSomethingHas() {
        String tag = send(ask("/cs-tag/dev")).headers().firstValue("ETag").orElseThrow();
        assertThat(send(ask("/cs-tag/dev").header("If-None-Match", tag)).statusCode()).isEqualTo(304);

        publish("cs-tag", "properties", "fresh=1");

        assertThat(send(ask("/cs-tag/dev").header("If-None-Match", tag)).body()).contains("\"fresh\":\"1\"");
    }

    @Test
    void givesAKeptAnswerWithSecretsToNobodyElse() {
        publish("cs-secret", "properties", "password={secret}hunter2");
        String token = read(send(json(asAdmin("/api/v1/tokens"), "POST",
                "{\"description\":\"cs\",\"role\":\"reader\",\"secrets\":true}")), JsonNode.class)
                .required("secret").asString();

        for (String path : List.of("/cs-secret/dev", "/cs-secret-dev.yml", "/x/dev/main/cs-secret.properties")) {
            HttpResponse<String> answer = send(anonymous(path).header("X-Config-Token", token));

            assertThat(answer.body()).contains("hunter2");
            assertThat(answer.headers().firstValue("ETag")).isEmpty();
            assertThat(send(ask(path)).statusCode()).isEqualTo(403);
            assertThat(send(anonymous(path)).statusCode()).isEqualTo(401);
        }
    }

    @Test
    void tellsItsHealthToEverybody() {
        assertThat(send(anonymous("/actuator/health")).body()).isEqualTo("{\"status\":\"UP\"}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GET  | /                                | 404 | Ask for
            GET  | /orders.yml                      | 404 | Ask for
            GET  | /orders//dev                     | 404 | Ask for
            GET  | /orders/dev/release(_)9          | 404 | No such label: release/9
            GET  | /orders/dev/main/none.conf       | 404 | no text file none.conf
            GET  | /orders/dev/main/..(_)x          | 400 | two dots
            GET  | /or*/dev                         | 400 | application is 'or*'
            GET  | /orders/dev,                     | 400 | profile
            GET  | /orders/dev/a,b,c,d,e,f          | 400 | 1 to 5 names
            GET  | /a-b.yml?resolvePlaceholders=why | 400 | true or false
            GET  | /encrypt/status                  | 404 | encrypt-key
            POST | /encrypt                         | 400 | 0 bytes
            POST | /decrypt                         | 404 | decrypts values only
            POST | /monitor                         | 404 | webhook
            PUT  | /orders/dev                      | 405 | read-only
            """)
    void refusesInClearWords(String method, String path, int status, String words) {
        HttpResponse<String> answer = send(ask(path).method(method, BodyPublishers.noBody()));

        assertThat(answer.statusCode()).isEqualTo(status);
        assertThat(read(answer, JsonNode.class).required("message").asString()).contains(words);
    }

    @Test
    void refusesAnAnswerThatWouldBeTooLong() {
        publish("cs-long", "properties", "a=" + "x".repeat(10_000) + "\nb=" + "${a}".repeat(900));

        assertThat(body("/cs-long-dev.json")).contains("\"status\":400", "a response has at most");
    }

    private void publish(String item, String format, String content) {
        String body = JsonMapper.shared().writeValueAsString(Map.of("format", format, "content", content));
        assertThat(send(json(asAdmin("/api/v1/namespaces/default/configs/" + item), "PUT", body)).statusCode())
                .isEqualTo(201);
    }

    private String body(String path) {
        return send(ask(path)).body();
    }

    private HttpRequest.Builder ask(String path) {
        return as(anonymous(path), "user", adminToken());
    }

    private HttpRequest.Builder anonymous(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port(Protocol.CONFIG) + path)).timeout(PATIENCE);
    }
}
