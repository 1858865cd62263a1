package dev.roster.server.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.server.ServerTest;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the clients of other protocols see of rules and lanes. */
class RoutingWeightsTest extends ServerTest {
    private static final String BASE = "/api/v1/namespaces/default";
    private static final String RULES = BASE + "/configs/roster.routing.weighed";

    private final List<String> instances = new ArrayList<>();

    @AfterEach
    void deregister() {
        instances.forEach(path -> send(asAdmin(path).DELETE()));
    }

    private void register(String service, int port, String version) {
        instances.add(BASE + "/services/" + service + "/instances/i" + port);
        assertThat(send(json(asAdmin(instances.getLast()), "PUT", """
                {"host": "127.0.0.1", "port": %d, "version": "%s", "persistent": true}""".formatted(port, version)))
                .statusCode()).isEqualTo(201);
    }

    private String ask(Protocol protocol, String path) {
        HttpResponse<String> response = send(withToken(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port(protocol) + path)), adminToken())
                .header("Accept", "application/json"));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    private static List<Integer> weights(String json) {
        return weights(json, "weight");
    }

    private static List<Integer> weights(String json, String field) {
        return Pattern.compile("\"" + field + "\":\"?(\\d+)").matcher(json).results()
                .map(found -> Integer.valueOf(found.group(1))).toList();
    }

    private void expect(Integer... weights) {
        await().atMost(PATIENCE).untilAsserted(() -> {
            String consul = ask(Protocol.CONSUL, "/v1/health/service/weighed");
            assertThat(weights(consul, "Passing")).containsExactly(weights);
            assertThat(weights(consul)).isEqualTo(Stream.of(weights).filter(weight -> weight != 1).toList());
            assertThat(weights(ask(Protocol.NACOS, "/nacos/v1/ns/instance/list?serviceName=weighed")))
                    .containsExactly(weights);
            assertThat(weights(ask(Protocol.EUREKA, "/eureka/apps/WEIGHED")))
                    .containsExactlyInAnyOrderElementsOf(Stream.of(weights).filter(weight -> weight != 1).toList());
        });
    }

    @Test
    void getTheSplitAsWeightsAndNoLanes() {
        assertThat(send(json(asAdmin(RULES), "PUT", """
                {"format": "yaml", "content":
                 "rules: [{when: {callers: web}, to: {version: b}}, {to: {version: b, percent: 5}}]"}"""))
                .statusCode()).isEqualTo(201);
        register("weighed.roster-lanes", 9, "b");
        register("weighed", 1, "a");
        register("weighed", 2, "b");
        expect(9500, 500);
        assertThat(ask(Protocol.CONSUL, "/v1/catalog/services")).contains("weighed").doesNotContain("roster-lanes");

        register("weighed", 3, "a");
        expect(4750, 500, 4750);

        send(asAdmin(RULES).header("If-Match", "\"1\"").DELETE());
        expect(1, 1, 1);
    }
}
