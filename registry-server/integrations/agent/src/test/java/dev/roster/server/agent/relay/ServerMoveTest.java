package dev.roster.server.agent.relay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What the agent does when a server asks it to move. The stubs send one change and then a move event. */
class ServerMoveTest {

    private static final String CHANGE = "id: 7\nevent: change\ndata: {\"text\":\"event: move\"}\n\n";

    private static final UpstreamRequest WATCH = new UpstreamRequest("POST", Streams.PATH,
            List.of(Map.entry("Roster-Movable", "true")), "", BodyPublishers.noBody(), true, Duration.ofMinutes(1));

    private final List<HttpServer> stubs = new ArrayList<>();
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private volatile String move = "{}";
    private volatile String unavailable = "";
    private volatile boolean movesHang;
    private final List<String> targets = new CopyOnWriteArrayList<>();

    @AfterEach
    void stop() {
        http.shutdownNow();
        stubs.forEach(stub -> stub.stop(0));
    }

    private URI stub(String name) throws IOException {
        HttpServer stub = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/",
                exchange -> {
                    String target = exchange.getRequestHeaders().getFirst("Roster-Move-To");
                    if (target != null) {
                        targets.add(target);
                        if (movesHang) {
                            return;
                        }
                    }
                    try (exchange) {
                        exchange.getResponseHeaders().set("Name", name);
                        exchange.sendResponseHeaders(
                                name.equals(unavailable) ? 503 : target == null || target.equals(name) ? 200 : 409, 0);
                        if (List.of("agent").equals(exchange.getRequestHeaders().get("Roster-Movable"))) {
                            exchange.getResponseBody()
                                    .write((CHANGE + "event: move\ndata: " + move + "\n\n" + CHANGE).getBytes(UTF_8));
                        }
                    }
                });
        stub.start();
        stubs.add(stub);
        return URI.create("http://127.0.0.1:" + stub.getAddress().getPort());
    }

    private Servers servers(URI... addresses) {
        return new Servers(List.of(addresses), http, InstantSource.fixed(Instant.EPOCH), new Random(1),
                Thread.ofVirtual().factory(), new SimpleMeterRegistry());
    }

    /** Reads a stream to its end, and returns the name of its server. */
    private static String watch(Servers servers) throws IOException, RelayError {
        try (UpstreamResponse response = servers.send(WATCH)) {
            assertThat(response.body().readAllBytes()).asString(UTF_8).isEqualTo(CHANGE + "event: move\ndata:");
            return response.header("Name");
        }
    }

    @Test
    void movesToTheNextServer() throws Exception {
        try (Servers servers = servers(stub("a"), stub("b"))) {
            assertThat(List.of(watch(servers), watch(servers))).containsExactlyInAnyOrder("a", "b");
        }
    }

    @Test
    void findsTheNamedMemberOrElseUsesAnyServer() throws Exception {
        move = "{\"member\":\"b\"}";
        try (Servers servers = servers(stub("a"), stub("b"), stub("c"))) {
            watch(servers);
            assertThat(watch(servers)).isEqualTo("b");

            move = "{\"member\":\"unlisted\"}";
            assertThat(watch(servers)).isEqualTo("b");
            assertThat(watch(servers)).isIn("a", "c");
        }
    }

    @Test
    void followsEachOfSeveralMovesAndSpendsNoneOnASnapshot() throws Exception {
        move = "{\"member\":\"a\"}";
        try (Servers servers = servers(stub("a"));
                UpstreamResponse first = servers.send(WATCH);
                UpstreamResponse second = servers.send(WATCH)) {
            first.body().readAllBytes();
            second.body().readAllBytes();
            servers.send(WATCH.unmovable()).close();
            assertThat(targets).isEmpty();
            for (int i = 0; i < 3; i++) {
                servers.send(WATCH).close();
            }
            assertThat(targets).containsExactly("a", "a");
        }
    }

    @Test
    @Timeout(60)
    void givesUpAMoveToAMemberThatHangs() throws Exception {
        move = "{\"member\":\"b\"}";
        movesHang = true;
        try (Servers servers = servers(stub("a"))) {
            watch(servers);
            try (UpstreamResponse response = servers.send(WATCH.within(null))) {
                assertThat(response.status()).isEqualTo(200);
            }
        }
    }

    @Test
    void usesAnAdvertisedServerWhileItIsAvailable() throws Exception {
        move = "{\"address\":\"" + stub("replica") + "\"}";
        try (Servers servers = servers(stub("a"))) {
            assertThat(watch(servers)).isEqualTo("a");
            await().atMost(Duration.ofSeconds(30)).until(() -> watch(servers).equals("replica"));

            unavailable = "replica";
            assertThat(List.of(watch(servers), watch(servers))).containsOnly("a");
        }
    }

    @Test
    void findsAnEventThatIsSplitAnywhere() throws IOException {
        byte[] bytes = (CHANGE + "event: move\ndata: {}\n\n").getBytes(UTF_8);
        for (int split = 1; split < bytes.length; split++) {
            List<String> moves = new ArrayList<>();
            InputStream pieces = new SequenceInputStream(new ByteArrayInputStream(bytes, 0, split),
                    new ByteArrayInputStream(bytes, split, bytes.length));

            assertThat(new MovableStream(pieces, moves::add).readAllBytes()).asString(UTF_8)
                    .isEqualTo(CHANGE + "event: move\ndata:");
            assertThat(moves).containsExactly(" {}");
        }
    }
}
