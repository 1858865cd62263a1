package dev.roster.system.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.Role;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** History in staging fills the store. Production handles an incident, and an admin frees the space as the manual says. */
@Tag("faults")
class FullStoreIncidentIT {
    private static final String INSTANCE = "{'host': '127.0.0.1', 'port': 9, 'ttl': 'PT1H'}";

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final RosterProcess server = RosterProcess.builder().property("roster.store.max-size", "16MB").build();
    private String token;

    @AfterEach
    void stop() {
        http.close();
        server.close();
    }

    @Test
    void stopsOnlyWhoFillsItAndHasAWayOut() throws Exception {
        token = server.start().awaitReady().issueToken(Role.ADMIN);
        String large = "x".repeat(200_000);
        assertThat(publish("prod/configs/orders", large, 0).statusCode()).isEqualTo(201);
        assertThat(publish("prod/configs/orders", "bad", 1).statusCode()).isEqualTo(200);

        int version = 0;
        HttpResponse<String> last;
        do {
            last = publish("staging/configs/rules", large + version, version++);
        } while (last.statusCode() < 300 && version < 100);

        assertThat(last.body()).contains("state-full", "namespace staging");
        assertThat(server.issueToken(Role.READER)).isNotBlank();
        ok("POST", "namespaces/prod/configs/orders/rollback", "{'toVersion': 1}", 2);
        ok("PUT", "namespaces/prod/services/orders/instances/new", INSTANCE, 0);
        ok("POST", "namespaces/prod/services/orders/instances/new/drain", "", 0);
        assertThat(publish("prod/configs/stock", "small", 0).statusCode()).isEqualTo(201);

        JsonNode full = ok("GET", "cluster/space", "", 0);
        assertThat(full.path("full").asBoolean()).isTrue();
        assertThat(full.at("/namespaces/0/namespace").asString()).isEqualTo("staging");
        assertThat(full.at("/users/0/name").asString()).isEqualTo("rules");
        assertThat(full.at("/users/0/bytes").asLong() - full.at("/users/0/historyBytes").asLong()).isBetween(200_000L,
                210_000L);

        ok("PUT", "namespaces/staging/history-policy", "{'maxVersions': 2}", 0);
        JsonNode preview = ok("GET", "namespaces/staging/history-purge", "", 0);
        assertThat(ok("POST", "namespaces/staging/history-purge", preview.toString(), 0).path("items"))
                .isEqualTo(preview.path("items"));

        assertThat(ok("GET", "cluster/space", "", 0).path("bytes").asLong()).isLessThan(2L << 20);
        assertThat(publish("staging/configs/other", large, 0).statusCode()).isEqualTo(201);
    }

    private HttpResponse<String> publish(String item, String content, int seen)
            throws IOException, InterruptedException {
        return send("PUT", "namespaces/" + item, "{'format': 'text', 'content': '" + content + "'}", seen);
    }

    private JsonNode ok(String method, String path, String body, int seen) throws IOException, InterruptedException {
        HttpResponse<String> response = send(method, path, body, seen);
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
        return JsonMapper.shared().readTree(response.body());
    }

    /** @param seen the version for If-Match, 0 for none */
    private HttpResponse<String> send(String method, String path, String body, int seen)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(server.address().resolve("/api/v1/" + path))
                .header("Authorization", "Bearer " + token).header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(body.replace('\'', '"')));
        if (seen > 0) {
            request.header("If-Match", "\"" + seen + "\"");
        }
        return http.send(request.build(), BodyHandlers.ofString());
    }
}
