package dev.roster.server.api.registry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.Problem;
import dev.roster.api.registry.FailingIndicator;
import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceStatus;
import dev.roster.api.security.IssuedToken;
import dev.roster.server.ServerTest;
import dev.roster.server.protocol.Protocol;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnhealthyApiTest extends ServerTest {
    private static final String SERVICES = "/api/v1/namespaces/default/services/";
    private static final String ADDRESS = "\"host\":\"127.0.0.1\",\"port\":1,\"ttl\":\"PT10M\"";
    private static final String REPORT = "{\"registration\":{" + ADDRESS + "},\"failing\":[{\"name\":\"db\","
            + "\"message\":\"no route to redis://app:s3cr3t@cache\"}]}";

    @Test
    void getsNoTrafficBesideAHealthyInstanceNotEvenUnderAProtectionThreshold()
            throws IOException, InterruptedException {
        String service = SERVICES + "unhealthy-guarded";
        put(service + "/definition", "{\"protectionThreshold\":1}");
        put(service + "/instances/i-up", "{" + ADDRESS + "}");
        put(service + "/instances/i-ill", "{" + ADDRESS + ",\"status\":\"draining\"}");
        put(service + "/instances/i-ill/unhealthy", REPORT);
        put(service + "/instances/i-down", "{" + ADDRESS + ",\"status\":\"down\"}");

        for (String way : List.of("", "?healthy=true", "/instances?healthy=true", "/load-balancing")) {
            assertThat(send(asAdmin(service + way)).body()).as(way).contains("i-up", "i-down").doesNotContain("i-ill");
        }
        assertThat(snapshot("unhealthy-guarded")).contains("i-up", "i-down").doesNotContain("i-ill");
        assertThat(once("i-up", Protocol.CONSUL, "/v1/health/service/unhealthy-guarded")).doesNotContain("i-ill");
        assertThat(once("i-up", Protocol.EUREKA, "/eureka/apps/UNHEALTHY-GUARDED")).doesNotContain("i-ill");
        for (String way : List.of("/report", "/instances", "/instances/i-ill")) {
            assertThat(send(asAdmin(service + way)).body()).as(way).contains("i-ill", "redis://***@cache");
        }

        Stream.of("i-ill", "i-down", "i-up").forEach(id -> send(asAdmin(service + "/instances/" + id).DELETE()));
        assertThat(send(json(asAdmin(service + "/retire"), "POST", "")).statusCode()).isEqualTo(204);
    }

    @Test
    void showsMessagesToEditorsOnly() {
        String namespace = "/api/v1/namespaces/unhealthy-api-test";
        put(namespace + "/services/orders/instances/a/unhealthy", REPORT);
        String token = read(send(json(asAdmin("/api/v1/tokens"), "POST",
                "{\"description\":\"unhealthy\",\"role\":\"application\"}")), IssuedToken.class).secret();

        for (String way : List.of("/services/orders/report", "/services/orders/instances",
                "/services/orders/instances/a", "/services/orders/history", "/service-report", "/overview",
                "/recent-changes")) {
            Awaitility.await(way).atMost(PATIENCE).untilAsserted(() -> assertThat(
                    send(withToken(get(namespace + way), token)).body()).contains("\"db\"").doesNotContain("no route"));
        }
        Instance instance = read(send(asAdmin(namespace + "/services/orders/instances/a")), Instance.class);
        assertThat(instance.status()).isEqualTo(InstanceStatus.DOWN);
        assertThat(instance.failing()).containsExactly(new FailingIndicator("db", "no route to redis://***@cache"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"failing":[{"name":"db"}]}                                                             | registration
            {"registration":{"host":"h","port":1}}                                                  | failing
            {"registration":{"host":"h","port":1},"failing":[{}]}                                   | failing.name
            {"registration":{"host":"h","port":1},"failing":[{"name":" "}]}                         | failing.name
            {"registration":{"host":"h","port":1,"persistent":true},"failing":[{"name":"db"}]}      | registration.persistent
            """)
    void rejectsBadReports(String body, String field) {
        assertThat(problem(send(json(asAdmin(SERVICES + "unhealthy-bad/instances/a/unhealthy"), "PUT", body)))
                .violations()).extracting(Problem.Violation::field).containsExactly(field);
    }

    private void put(String path, String body) {
        HttpResponse<String> response = send(json(asAdmin(path), "PUT", body));
        assertThat(response.statusCode()).as(response.body()).isIn(200, 201);
    }

    private String snapshot(String service) throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient();
                Stream<String> lines = client.send(json(asAdmin("/api/v1/watch"), "POST",
                        "{\"services\":[{\"namespace\":\"default\",\"name\":\"" + service + "\"}]}").build(),
                        HttpResponse.BodyHandlers.ofLines()).body()) {
            return lines.filter(line -> line.startsWith("data:")).findFirst().orElseThrow();
        }
    }

    /** Protocols respond from an index, which follows the store a moment later. */
    private String once(String expected, Protocol protocol, String path) {
        URI address = URI.create("http://127.0.0.1:" + port(protocol) + path);
        return Awaitility.await(path).atMost(PATIENCE).until(
                () -> send(withToken(HttpRequest.newBuilder(address), adminToken())).body(),
                body -> body.contains(expected));
    }
}
