package dev.roster.server.protocol.etcd.v3;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.ServerTest;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** What a comparison with etcd shows seldom or never, such as rights and the audit log, through the gateway. */
@Timeout(60)
class EtcdV3Test extends ServerTest {

    @ParameterizedTest
    @ValueSource(strings = {"kv/range", "kv/put", "kv/deleterange", "kv/txn", "kv/compaction", "lease/grant",
            "lease/revoke", "lease/keepalive",
            "lease/timetolive", "lease/leases", "lock/lock", "lock/unlock", "election/campaign", "election/proclaim",
            "election/resign",
            "election/leader", "election/observe"})
    void servesNobodyWithoutCredentials(String path) {
        HttpResponse<String> response = send(call(path, "{}"));

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains("etcdserver: user name is empty");
    }

    @Test
    void letsAReaderChangeNothing() {
        String reader = read(send(json(withToken(get("/api/v1/tokens"), adminToken()), "POST", """
                {"description": "reads keys", "role": "reader"}""")), JsonNode.class).required("secret").asString();
        String fitsAll = """
                {"key": "cg==", "name": "cg==", "ID": 1, "revision": 0, "leader": {"key": "cg==", "rev": 1},
                 "failure": [{"request_put": {"key": "cg=="}}]}""";

        assertThat(send(call("kv/range", fitsAll).header("Authorization", reader)).statusCode()).isEqualTo(200);
        assertThat(List.of("kv/put", "kv/deleterange", "kv/txn", "kv/compaction", "lease/grant", "lease/revoke",
                "lease/keepalive", "lock/lock",
                "lock/unlock", "election/campaign", "election/proclaim", "election/resign"))
                .allSatisfy(path -> assertThat(send(call(path, fitsAll).header("Authorization", reader)).body())
                        .contains("etcdserver: permission denied"));
    }

    @Test
    void tellsTheAuditLogOfARangeThatATransactionDeletes() {
        String txn = """
                {"success": [{"request_put": {"key": "%s"}},
                             {"request_txn": {"success": [{"request_delete_range": {"key": "%s", "range_end": "%s"}}]}}]}"""
                .formatted(base64("v3-audit"), base64("v3-audit-from"), base64("v3-audit-to"));

        assertThat(send(withToken(call("kv/txn", txn), adminToken())).statusCode()).isEqualTo(200);

        Awaitility.await("entries show once they are chained").atMost(PATIENCE).untilAsserted(
                () -> assertThat(send(withToken(get("/api/v1/audit?action=key.transaction"), adminToken())).body())
                        .contains("\"key\":\"v3-audit-from\"", "\"end\":\"v3-audit-to\""));
    }

    @Test
    void namesTheMissingLeaseOfAPutBeforeItsMissingKey() {
        String put = "{\"key\": \"" + base64("v3-missing") + "\", \"ignore_value\": true, \"lease\": 30303}";
        assertThat(send(withToken(call("kv/put", put), adminToken())).body())
                .contains("etcdserver: requested lease not found");

        send(withToken(call("lease/grant", "{\"ID\": 30303, \"TTL\": 3600}"), adminToken()));

        assertThat(send(withToken(call("kv/put", put), adminToken())).body()).contains("etcdserver: key not found");
    }

    private HttpRequest.Builder call(String path, String body) {
        return json(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + etcdPort() + "/v3/" + path)), "POST", body);
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
