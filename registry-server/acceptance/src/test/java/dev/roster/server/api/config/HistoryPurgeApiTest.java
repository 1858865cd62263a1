package dev.roster.server.api.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class HistoryPurgeApiTest extends NamespaceTest {
    private static final String PURGE = "/history-purge";

    @Test
    void deletesWhatThePreviewListedAndNothingThatExpiredSince() {
        publish(5);
        admin().ok("PUT", "/history-policy", "{'maxVersions': 4}");
        JsonNode preview = admin().read(PURGE);
        assertThat(listed(preview)).containsExactly(1L);
        assertThat(status("PUT", "/history-policy", "{\"maxVersions\": 2}", 1)).isEqualTo(200);

        assertThat(listed(admin().ok("POST", PURGE, preview.toString()))).containsExactly(1L);

        assertThat(versions()).containsExactly(5L, 4L, 3L, 2L);
    }

    @Test
    void keepsTheWayBackAndAGrayReleaseWhateverIsListed() {
        publish(4);
        admin().startGray("orders", "yaml", "a: gray");
        admin().ok("PUT", "/history-policy", "{'maxVersions': 2}");

        admin().ok("POST", PURGE, "{'deletedItems': true, 'items': [{'item': 'orders', 'versions': [1, 2, 3, 4, 5]}]}");

        assertThat(versions()).containsExactly(5L, 4L, 3L);
    }

    @Test
    void leavesNoGapInTheHistory() {
        publish(5);
        admin().ok("PUT", "/history-policy", "{'maxVersions': 2}");

        admin().ok("POST", PURGE, "{'items': [{'item': 'orders', 'versions': [1, 3]}]}");

        assertThat(versions()).containsExactly(5L, 4L, 3L, 2L);
    }

    @Test
    void aDeletedItemLosesItsDocumentsOnlyOnRequestAndReusesNoNumber() {
        publish(2);
        assertThat(admin().status("DELETE", "/configs/orders", "")).isLessThan(300);
        assertThat(listed(admin().read(PURGE))).isEmpty();

        admin().ok("POST", PURGE, admin().read(PURGE + "?deletedItems=true").toString());

        assertThat(versions()).containsExactly(3L);
        assertThat(status("POST", "/configs/orders/undelete", "{}", 3)).isEqualTo(404);
        assertThat(admin().publish("orders", "yaml", "a: again")).isEqualTo(4);
    }

    @Test
    void needsNoReviewAndLeavesARollbackItsVersion() {
        publish(4);
        admin().ok("PUT", "/history-policy", "{'maxVersions': 2}");
        admin().ok("PUT", "/publish-rules", "{'reviewRequired': true}");

        admin().ok("POST", PURGE, admin().read(PURGE).toString());

        assertThat(versions()).containsExactly(4L, 3L);
        assertThat(status("POST", "/configs/orders/rollback", "{\"toVersion\": 3, \"emergency\": \"bad\"}", 4))
                .isEqualTo(200);
    }

    private int status(String method, String path, String body, int seen) {
        return send(json(withToken(get("/api/v1/namespaces/" + namespace + path), adminToken()), method, body)
                .header("If-Match", "\"" + seen + "\"")).statusCode();
    }

    private void publish(int versions) {
        for (int n = 1; n <= versions; n++) {
            admin().publish("orders", "yaml", "a: " + n);
        }
    }

    private static List<Long> listed(JsonNode purge) {
        return purge.path("items").path(0).path("versions").valueStream().map(JsonNode::asLong).toList();
    }

    private List<Long> versions() {
        return admin().read("/configs/orders/versions").required("items").valueStream()
                .map(version -> version.required("version").asLong()).toList();
    }
}
