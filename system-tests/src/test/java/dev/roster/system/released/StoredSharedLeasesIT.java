package dev.roster.system.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.test.RosterProcess;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A backup of data version 6 opens for ever. The file stays as it is; a later version gets its own. */
@Tag("compat")
class StoredSharedLeasesIT {

    @Test
    void restoresInstancesThatShareALease(@TempDir Path data) throws Exception {
        try (InputStream sample = ReleasedData.resource("backup-data-version-6.roster")) {
            Files.copy(sample, data.resolve("restore.seed"));
        }
        try (RosterProcess server = RosterProcess.builder().dataDirectory(data)
                .property("roster.security.enabled", "false").build()) {
            server.start().awaitReady();

            assertThat(send(server, "GET", "/namespaces/default/services/orders", "").path("instances")
                    .findValuesAsString("id")).containsExactly("a", "b");
            assertThat(send(server, "PUT", "/instance-leases/sample/heartbeat", "{}").path("count").asInt())
                    .isEqualTo(2);
        }
    }

    private static JsonNode send(RosterProcess server, String method, String path, String body) throws Exception {
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpResponse<String> response = http.send(HttpRequest.newBuilder(server.address().resolve("/api/v1" + path))
                    .header("Content-Type", "application/json").method(method, BodyPublishers.ofString(body)).build(),
                    BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            return JsonMapper.shared().readTree(response.body());
        }
    }
}
