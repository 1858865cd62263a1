package dev.roster.server.agent.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** The servers are stand-ins that serve only Consul's leader probe and one blocking query. */
class ServersTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @Test
    void movesABlockingQueryToAServerThatHasRecoveredWhileItWaited() throws Exception {
        AtomicBoolean recovered = new AtomicBoolean();
        HttpServer partitioned = start();
        partitioned.createContext("/v1/status/leader", exchange -> respond(exchange, 200, "\"\""));
        // The query gets no response here.
        partitioned.createContext("/v1/health", _ -> recovered.set(true));
        HttpServer other = start();
        other.createContext("/", exchange -> respond(exchange, recovered.get() ? 200 : 503, "\"m1:7401\""));
        try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
                Servers servers = new Servers(ServerPort.CONSUL, List.of(address(partitioned), address(other)), http,
                        InstantSource.system(), new Random(0), Thread.ofVirtual().factory())) {
            await().atMost(PATIENCE).until(() -> servers.reachable().size() == 1);

            try (UpstreamResponse reply = servers
                    .send(UpstreamRequest.get("/v1/health/service/orders?index=1", "", PATIENCE))) {
                assertThat(reply.status()).isEqualTo(200);
            }
        } finally {
            partitioned.stop(0);
            other.stop(0);
        }
    }

    private static HttpServer start() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start();
        return server;
    }

    private static URI address(HttpServer server) {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    private static void respond(HttpExchange exchange, int status, String body) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }
}
