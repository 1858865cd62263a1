package dev.roster.server.rollout.analysis;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrometheusClientTest {

    @ParameterizedTest
    @ValueSource(strings = {"\"isPartial\": true", "\"warnings\": [\"remote_read: connection refused\"]"})
    void aPartialResponseIsNoResult(String mark) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(("{\"status\": \"success\", " + mark + ", \"data\": {\"result\": []}}")
                    .getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        server.start();
        try (PrometheusClient client = new PrometheusClient(HttpClient.newHttpClient(),
                URI.create("http://127.0.0.1:" + server.getAddress().getPort()), Map::of)) {
            assertThatThrownBy(() -> client.count("lag > 5", null)).hasMessageContaining("partial or has warnings");
        } finally {
            server.stop(0);
        }
    }
}
