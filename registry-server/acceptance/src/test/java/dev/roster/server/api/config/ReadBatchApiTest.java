package dev.roster.server.api.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class ReadBatchApiTest extends NamespaceTest {
    @Test
    void respondsToEachReadAsItsOperationDoes() {
        admin().publish("orders", "yaml", "a: 1");
        admin().publish("orders", "yaml", "a: 2");

        List<JsonNode> results = read(admin(), "GET /configs/orders", "GET /configs/missing",
                "GET /configs/orders/versions/1?secrets=cipher", "GET /configs/orders/versions?limit=1");

        assertThat(results.get(0).get("body")).isEqualTo(admin().read("/configs/orders"));
        assertThat(results.get(1).at("/problem/status").asInt()).isEqualTo(404);
        assertThat(results.get(2).at("/body/content").asString()).isEqualTo("a: 1");
        assertThat(results.get(3).at("/body/items")).hasSize(1);
    }

    @Test
    void rejectsOtherOperationsAndMalformedReads() {
        admin().publish("orders", "yaml", "a: 1");

        assertThat(read(admin(), "DELETE /configs/orders", "GET /config-export", "GET /../other/configs/orders",
                "GET /configs/%zz", "GET /configs/orders?secret=plain", "GET /configs/orders/versions/first",
                "POST /configs/orders/check", "GET ")).hasSize(8)
                .allSatisfy(one -> assertThat(one.at("/problem/status").asInt()).isEqualTo(400));
        assertThat(admin().status("POST", "/config-reads", "{'reads': []}")).isEqualTo(400);
    }

    @Test
    void hasTheRightsOfItsCaller() {
        admin().publish("orders", "yaml", "key: '{secret}hunter2-hunter2'");

        List<JsonNode> results = read(user("reader", "reader", false), "GET /configs/orders?secrets=plain",
                "GET /configs/orders");

        assertThat(results.get(0).at("/problem/status").asInt()).isEqualTo(403);
        assertThat(results.get(1).at("/body/content").asString()).startsWith("key:").doesNotContain("hunter2");
    }

    @Test
    void endsEarlyWhenTheResultsAreLarge() {
        admin().publish("large", "text", "x".repeat(1_000_000));

        assertThat(read(admin(), Stream.generate(() -> "GET /configs/large").limit(40).toArray(String[]::new)))
                .hasSize(34);
    }

    private static List<JsonNode> read(User user, String... requests) {
        return user
                .ok("POST", "/config-reads",
                        Stream.of(requests)
                                .map(one -> "{'method': '%s', 'target': '%s'}".formatted((Object[]) one.split(" ", 2)))
                                .collect(Collectors.joining(", ", "{'reads': [", "]}")))
                .get("results").valueStream().toList();
    }
}
