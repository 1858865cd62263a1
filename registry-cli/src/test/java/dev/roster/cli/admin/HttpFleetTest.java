package dev.roster.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.roster.api.cluster.ClusterStatus;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** What an upgrade asks of a member, and how it runs the operator's command. Real members are in {@code RollingUpgradeIT}. */
class HttpFleetTest {
    private static final ClusterStatus A = new ClusterStatus("id", "a", "a", 1, 7,
            List.of(new ClusterStatus.Member("a", "127.0.0.1:7401", true, true)), null, null, null, null);

    private final HttpClient http = HttpClient.newHttpClient();
    private final HttpServer api = serve(Map.of("/api/v1/cluster", JsonMapper.shared().writeValueAsString(A)));
    private final HttpServer management = serve(Map.of("/actuator/health/readiness", "{}",
            "/actuator/metrics/process.start.time", "{\"measurements\":[{\"value\":12}]}"));

    HttpFleetTest() throws IOException {}

    private static HttpServer serve(Map<String, String> answers) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        answers.forEach((path, answer) -> server.createContext(path, exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(answer.getBytes(StandardCharsets.UTF_8));
            }
        }));
        server.start();
        return server;
    }

    @AfterEach
    void stop() {
        api.stop(0);
        management.stop(0);
    }

    private HttpFleet fleet(@Nullable Integer managementPort, String restart, Duration timeout) {
        URI address = URI.create("http://127.0.0.1:" + api.getAddress().getPort());
        return new HttpFleet(http, () -> "Bearer x", A, Map.of("a", address, "b", address), managementPort, restart,
                timeout);
    }

    private HttpFleet fleet(String restart) {
        return fleet(null, restart, Duration.ofMinutes(1));
    }

    @Test
    void asksProbesAndMetricsAtAPortOfTheirOwn() throws Exception {
        assertThatThrownBy(() -> fleet("").look("a")).hasMessageContaining("Give --management-port=…");

        assertThat(fleet(management.getAddress().getPort(), "", Duration.ZERO).look("a"))
                .isEqualTo(new RollingUpgrade.Seen(A, true, "[{\"value\":12}]"));
    }

    @Test
    void takesNoOtherMemberForTheOneThatItAsks() {
        assertThatThrownBy(() -> fleet("").look("b")).hasMessageContainingAll("is a of the cluster id, not b",
                "--members=b=ADDRESS");
    }

    @Test
    void tellsTheCommandWhichMemberIsMeant(@TempDir Path directory) throws Exception {
        fleet("echo {member} {host} >'" + directory.resolve("said") + "'").restart("a");

        assertThat(directory.resolve("said")).hasContent("a 127.0.0.1");
    }

    @Test
    void refusesWhenTheCommandFailsOrDoesNotEnd() {
        assertThatThrownBy(() -> fleet("exit 3").restart("a")).hasMessageContaining("ended with exit code 3");
        assertThatThrownBy(() -> fleet(null, "sleep 600", Duration.ofMillis(50)).restart("a"))
                .hasMessageContaining("It has to return when the member is started");
    }
}
