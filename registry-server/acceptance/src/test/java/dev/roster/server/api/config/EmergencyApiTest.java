package dev.roster.server.api.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.ServerTest;
import java.net.http.HttpResponse;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Publication past review by each of the requests that publish, and what is told of it. */
class EmergencyApiTest extends ServerTest {
    private static final String NAMESPACE = "/api/v1/namespaces/emergency-api";
    private static final String REASON = "\"emergency\":\"Payments are down\"";
    private static final String PASSWORD = "a password of berta";

    @Test
    void publishesAndIsReviewedAfterwards() {
        send(json(asAdmin("/api/v1/users/berta"), "PUT", "{\"role\":\"editor\",\"password\":\"" + PASSWORD + "\"}"));
        send(json(asAdmin(NAMESPACE + "/publish-rules"), "PUT", "{\"reviewRequired\":true}"));
        String item = NAMESPACE + "/configs/orders";
        String document = "{\"format\":\"yaml\",\"content\":\"x: 1\\n\"";

        assertThat(problem(send(json(asAdmin(item), "PUT", document + "}"))).code()).isEqualTo("review-required");
        assertThat(send(json(as(get(item), "berta", PASSWORD), "PUT", document + "," + REASON + "}")).statusCode())
                .isEqualTo(403);
        assertThat(send(json(asAdmin(item), "PUT", document + "," + REASON + "}")).statusCode()).isEqualTo(201);
        assertThat(send(json(asAdmin(NAMESPACE + "/config-changes"), "POST", "{\"changes\":[{\"name\":\"orders\","
                + "\"action\":\"publish\",\"expectedVersion\":1,\"format\":\"yaml\",\"content\":\"x: 2\"}]," + REASON
                + "}"))
                .statusCode()).isEqualTo(200);
        assertThat(send(json(asAdmin(item + "/rollback"), "POST", "{\"toVersion\":1," + REASON + "}")
                .header("If-Match", "\"2\"")).statusCode()).isEqualTo(200);
        assertThat(tree(send(asAdmin(NAMESPACE + "/emergency-publications"))).get("items")).hasSize(3);

        assertThat(problem(send(json(asAdmin(item + "/versions/3/review"), "POST", "{}"))).code())
                .isEqualTo("review-required");
        HttpResponse<String> review = send(
                json(as(get(item + "/versions/3/review"), "berta", PASSWORD), "POST", "{\"comment\":\"fine\"}"));

        assertThat(tree(review).get("reviewedBy").asString()).isEqualTo("berta");
        assertThat(tree(send(asAdmin(NAMESPACE + "/emergency-publications"))).get("items")).hasSize(2);
        JsonNode newest = tree(send(asAdmin(item + "/versions"))).get("items").get(0);
        assertThat(newest.get("emergency").get("reason").asString()).isEqualTo("Payments are down");
        assertThat(newest.get("emergency").get("comment").asString()).isEqualTo("fine");
        Awaitility.await().atMost(PATIENCE).untilAsserted(() -> assertThat(tree(send(
                asAdmin("/api/v1/audit?action=config.publish-emergency&outcome=done&target=emergency-api")))
                .get("items"))
                .hasSize(3));
    }

    private JsonNode tree(HttpResponse<String> response) {
        assertThat(response.statusCode()).isEqualTo(200);
        return read(response, JsonNode.class);
    }
}
