package dev.roster.server.agent.relay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import dev.roster.server.agent.cache.AnswerCache;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The agent's address before two stand-ins for servers, which fail in ways that real ones do not on demand. */
class RelayTest {
    private static final String LOOKUP = "/api/v1/namespaces/default/services/orders";
    private static final String NO_LEADER = "{\"code\":\"no-leader\",\"outcome\":\"not-done\"}";
    private static final int ROOM_BYTES = 1 << 20;
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final List<HttpServer> stubs = new ArrayList<>();
    private final List<Headers> got = new CopyOnWriteArrayList<>();
    private volatile HttpHandler answer = exchange -> reply(exchange, 200, "{\"n\":1}");
    private final Semaphore room = new Semaphore(ROOM_BYTES);
    private volatile String role = "reader";
    private volatile String lent = "";
    private volatile Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private Servers servers;
    private Relay relay;
    private Callers callers;
    private Listener listener;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        for (int i = 0; i < 2; i++) {
            HttpServer stub = HttpServer.create(any, 0, "/actuator", exchange -> reply(exchange, 200, "{}"));
            stub.createContext("/api/v1/identity",
                    exchange -> reply(exchange, 200, "{\"name\":\"a\",\"role\":\"" + role + "\"}"));
            stub.createContext("/api/v1/tokens", exchange -> reply(exchange, 200, "{\"items\":[]}"));
            stub.createContext("/", exchange -> {
                got.add(exchange.getRequestHeaders());
                answer.handle(exchange);
            });
            stub.start();
            stubs.add(stub);
        }
        MeterRegistry meters = new SimpleMeterRegistry();
        AnswerCache cache = new AnswerCache(directory, new AnswerCache.Limits(1 << 20, Duration.ofDays(1)), () -> now,
                new Random(1), meters);
        servers = new Servers(
                stubs.stream().map(stub -> URI.create("http://127.0.0.1:" + stub.getAddress().getPort())).toList(),
                HTTP,
                () -> now, new Random(1), Thread.ofVirtual().factory(), meters);
        callers = new Callers(servers, cache, () -> now);
        relay = new Relay(servers, cache, callers, () -> lent, room, Thread::startVirtualThread, meters);
        listener = new Listener(any, relay, servers, () -> "", Thread::startVirtualThread);
    }

    @AfterEach
    void stop() {
        listener.close();
        servers.close();
        stubs.forEach(stub -> stub.stop(0));
    }

    private static void reply(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().set("Content-Type",
                    status < 400 ? "application/json" : "application/problem+json");
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    }

    private HttpResponse<String> send(String method, String path, String... headers)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + listener.port() + path))
                .method(method, method.equals("GET") ? BodyPublishers.noBody() : BodyPublishers.ofString("{}"))
                .timeout(Duration.ofSeconds(30));
        return HTTP.send((headers.length == 0 ? request : request.headers(headers)).build(), BodyHandlers.ofString());
    }

    private HttpResponse<String> lookUp(String token) throws IOException, InterruptedException {
        return send("GET", LOOKUP, "Authorization", "Bearer " + token);
    }

    private String raw(String target, String host) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), listener.port())) {
            socket.getOutputStream().write(
                    ("GET " + target + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n").getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    @Test
    void reportsAStreamThatItsInstanceHasClosedButNoneThatItEndsItself() throws Exception {
        List<String> reports = new CopyOnWriteArrayList<>();
        answer = exchange -> {
            if (exchange.getRequestMethod().equals("DELETE")) {
                reports.add(exchange.getRequestURI() + " " + exchange.getRequestHeaders().getFirst("Authorization"));
                reply(exchange, 200, "");
            } else {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(":\n\n".getBytes(UTF_8));
                exchange.getResponseBody().flush();
            }
        };
        try (Socket _ = streamOf("stays"); Socket _ = streamOf("reconnected")) {
            streamOf("reconnected").close();
            streamOf("crashed").close();
            await().atMost(Duration.ofSeconds(30)).until(() -> !reports.isEmpty());

            listener.close();

            await().during(Duration.ofMillis(600)).untilAsserted(() -> assertThat(reports).containsExactly(
                    "/api/v1/namespaces/default/services/orders/instances/crashed/connection Bearer own"));
        }
    }

    @Test
    void takesBackAReportThatTheNextStreamHasOvertakenAndHoldsInstancesWhenItStops() throws Exception {
        String path = "/api/v1/namespaces/default/services/orders/instances/a/connection";
        List<String> reports = new CopyOnWriteArrayList<>();
        CompletableFuture<HttpExchange> slow = new CompletableFuture<>();
        answer = exchange -> {
            switch (exchange.getRequestMethod()) {
                case "DELETE" -> slow.complete(exchange);
                case "PUT" -> {
                    reports.add(exchange.getRequestURI().toString());
                    reply(exchange, 200, "");
                }
                default -> {
                    exchange.sendResponseHeaders(200, 0);
                    exchange.getResponseBody().write(":\n\n".getBytes(UTF_8));
                    exchange.getResponseBody().flush();
                }
            }
        };
        streamOf("a").close();
        await().atMost(Duration.ofSeconds(30)).until(slow::isDone);
        try (Socket _ = streamOf("a")) {
            reply(slow.join(), 200, "");
            await().atMost(Duration.ofSeconds(30)).until(() -> !reports.isEmpty());

            relay.beforeStop();

            assertThat(reports).containsExactly(path + "/heartbeat", path + "/heartbeat?hold=true");
        }
    }

    private Socket streamOf(String instance) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), listener.port());
        socket.getOutputStream()
                .write(("POST /api/v1/watch HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer own\r\n"
                        + "Roster-Instance: default/orders/" + instance + "\r\nContent-Length: 2\r\n\r\n{}")
                        .getBytes(UTF_8));
        assertThat(socket.getInputStream().readNBytes(12)).asString(UTF_8).isEqualTo("HTTP/1.1 200");
        return socket;
    }

    private void loseLeader() {
        answer = exchange -> reply(exchange, 503, NO_LEADER);
    }

    @Test
    void goesOnWithTheServerThatIsLeft() throws Exception {
        for (HttpServer stub : stubs) {
            assertThat(send("POST", "/api/v1/heartbeats").statusCode()).isEqualTo(200);
            stub.stop(0);
            await().atMost(Duration.ofSeconds(30)).until(
                    () -> send("GET", "/api/v1/cluster").statusCode() == (stub.equals(stubs.getLast()) ? 503 : 200));
        }

        assertThat(send("POST", "/api/v1/heartbeats").body()).contains("\"code\":\"no-server\"",
                "\"outcome\":\"not-done\"");
        assertThat(send("GET", "/actuator/health").body()).contains("DEGRADED",
                "No server has responded since 2026-01-01T00:00:00Z");
    }

    @Test
    void namesTheSubscriberOfASnapshotWithoutReplacingItsStream() throws Exception {
        List<String> bodies = new CopyOnWriteArrayList<>();
        answer = exchange -> {
            bodies.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            reply(exchange, 200, "");
        };

        HTTP.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + listener.port() + Streams.PATH))
                .header("Authorization", "Bearer a").POST(BodyPublishers.ofString("""
                        {"configs":[{"name":"orders"}],"since":1,"client":{"instance":"a"},"subscriber":"canary"}"""))
                .timeout(Duration.ofSeconds(30)).build(), BodyHandlers.ofString());

        assertThat(bodies).hasSize(2);
        assertThat(bodies.getLast()).doesNotContain("canary");
        assertThat(got.getLast().get("Roster-Snapshot-For")).containsExactly("canary");
    }

    @Test
    void repeatsAWriteOnlyIfItWasNotDone() throws Exception {
        loseLeader();
        assertThat(send("POST", "/api/v1/x").body()).isEqualTo(NO_LEADER);
        assertThat(got).hasSize(2);

        answer = exchange -> reply(exchange, 503, "{\"code\":\"outcome-unknown\",\"outcome\":\"unknown\"}");
        assertThat(send("POST", "/api/v1/x").statusCode()).isEqualTo(503);
        assertThat(got).hasSize(3);

        answer = _ -> {
            throw new IOException("the server dies");
        };
        assertThat(send("POST", "/api/v1/x").body()).contains("\"code\":\"outcome-unknown\"",
                "\"outcome\":\"unknown\"");
        assertThat(got).hasSize(4);
    }

    @Test
    void answersFromTheCacheWhenServersCannotOrHang() throws Exception {
        assertThat(lookUp("a").headers().firstValue("Roster-Stale")).isEmpty();
        now = now.plusSeconds(42);

        loseLeader();
        HttpResponse<String> stale = lookUp("a");
        assertThat(stale.body()).isEqualTo("{\"n\":1}");
        assertThat(stale.headers().firstValue("Age")).contains("42");
        assertThat(lookUp("A").body()).as("another token").isEqualTo(NO_LEADER);
        assertThat(send("GET", LOOKUP + "?consistency=linearizable", "Authorization", "Bearer a").statusCode())
                .isEqualTo(503);

        answer = _ -> {};
        assertThat(lookUp("a").headers().firstValue("Roster-Stale")).contains("true");
    }

    @Test
    void countsAnswersFromTheCacheAgainstItsMemory() throws Exception {
        lookUp("a");
        loseLeader();
        room.acquire(ROOM_BYTES);
        assertThat(lookUp("a").body()).contains("\"code\":\"overloaded\"");

        room.release(ROOM_BYTES);
        assertThat(lookUp("a").statusCode()).isEqualTo(200);
        await().atMost(Duration.ofSeconds(30)).until(() -> room.availablePermits() == ROOM_BYTES);
    }

    @Test
    void letsACallerLearnThatItIsAheadOfTheServers() throws Exception {
        lookUp("a");
        answer = exchange -> reply(exchange, 503, "{\"code\":\"revision-ahead\"}");

        assertThat(lookUp("a").body()).contains("revision-ahead");
    }

    @Test
    void forgetsWhatATokenWasShownWhenItsRightsChange() throws Exception {
        lookUp("a");
        await().atMost(Duration.ofSeconds(30)).until(() -> lookUp("a").statusCode() == 200);
        callers.check();
        loseLeader();
        now = now.plus(Callers.CHECK_EVERY);
        callers.check();
        assertThat(lookUp("a").statusCode()).isEqualTo(200);

        role = "editor";
        now = now.plus(Callers.CHECK_EVERY);
        callers.check();

        assertThat(lookUp("a").statusCode()).isEqualTo(503);
    }

    @Test
    void showsNothingToAProvidersTokenThatEndsDuringTheOutage() throws Exception {
        String token = "e30." + Base64.getUrlEncoder().withoutPadding()
                .encodeToString(("{\"exp\":" + (now.getEpochSecond() + 60) + "}").getBytes(UTF_8)) + ".c2ln";
        lookUp(token);
        loseLeader();
        lookUp(token);
        callers.check();
        assertThat(lookUp(token).statusCode()).isEqualTo(200);

        now = now.plusSeconds(60);

        assertThat(lookUp(token).statusCode()).isEqualTo(503);
    }

    @Test
    void addsATokenOnlyForProgramsThatHaveNone() throws Exception {
        send("GET", LOOKUP, "X-Forwarded-For", "192.0.2.1", "traceparent", "t");
        assertThat(got.getLast().keySet()).contains("Traceparent").doesNotContain("Authorization", "X-forwarded-for");

        lent = "Bearer lent";
        send("GET", LOOKUP);
        assertThat(got.getLast().get("Authorization")).containsExactly("Bearer lent");
        lookUp("own");
        assertThat(got.getLast().get("Authorization")).containsExactly("Bearer own");

        got.clear();
        assertThat(send("GET", LOOKUP, "Origin", "https://example.org").statusCode()).isEqualTo(403);
        assertThat(send("GET", LOOKUP, "Sec-Fetch-Site", "cross-site").statusCode()).isEqualTo(403);
        assertThat(raw(LOOKUP, "rebound.example.org")).startsWith("HTTP/1.1 403");
        assertThat(got).isEmpty();
    }

    @Test
    void passesOnTheApiAndNothingElse() throws Exception {
        answer = exchange -> reply(exchange, 200, exchange.getRequestURI().getRawQuery());
        assertThat(raw("/api/v1/x?key=a\\x00|%", "localhost")).contains("key=a%5Cx00%7C%25");
        assertThat(raw("/api/v1/x?key=a", "[::1]:7400")).startsWith("HTTP/1.1 200");

        got.clear();
        assertThat(raw("/api/v1/../../console", "localhost")).startsWith("HTTP/1.1 404");
        assertThat(send("GET", "/console").body()).contains("This is an agent");
        assertThat(send("GET", LOOKUP, "Via", UpstreamRequest.VIA).body()).contains("names an agent");
        assertThat(got).isEmpty();
    }
}
