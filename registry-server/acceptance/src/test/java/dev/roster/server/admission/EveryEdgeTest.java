package dev.roster.server.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.server.boot.RosterServer;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.port.Ports;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.context.request.RequestContextHolder;

/** Adds one {@link AdmissionCheck} bean to a whole server, and calls the server through each kind of edge. */
class EveryEdgeTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final String SERVICES = "/api/v1/namespaces/default/services/";
    private static final String REGISTRATION = "{\"host\":\"127.0.0.1\",\"port\":8080,\"ttl\":\"PT10M\"}";
    private static final String REASON = "Closed for maintenance";
    private static final Maintenance CHECK = new Maintenance();

    private static ConfigurableApplicationContext server;
    private static HttpClient client;
    private static URI api;

    private enum Edge {
        SERVLET, SHORTCUT, PROTOCOL
    }

    /** Rejects the calls in the default namespace while it is closed, and records the edge of each. */
    private static final class Maintenance implements AdmissionCheck {
        private final List<Edge> seen = new CopyOnWriteArrayList<>();
        private volatile boolean closed;

        @Override
        public void check(Call call) {
            if ("default".equals(call.namespace())) {
                // Spring binds the request attributes to the thread of every request that reaches a servlet.
                seen.add(!call.protocol().equals(Call.API)
                        ? Edge.PROTOCOL
                        : RequestContextHolder.getRequestAttributes() == null ? Edge.SHORTCUT : Edge.SERVLET);
                if (closed) {
                    throw new ProblemException(ProblemReport.of(ProblemKind.FORBIDDEN, REASON));
                }
            }
        }
    }

    @BeforeAll
    static void start(@TempDir Path directory) {
        client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        server = RosterServer.builder()
                .initializers(context -> context.getBeanFactory().registerSingleton("maintenance", CHECK))
                .run("--server.port=0", "--roster.data-dir=" + directory, "--roster.security.enabled=false",
                        "--roster.protocol.enabled=consul", "--roster.protocol.consul.port=0");
        api = URI.create("http://127.0.0.1:" + ((WebServerApplicationContext) server).getWebServer().getPort());
        await().atMost(PATIENCE).until(() -> send(get("/actuator/health/readiness")).statusCode() == 200);
        // Shortcuts are used once Spring has measured a request.
        await().atMost(PATIENCE).until(() -> {
            CHECK.seen.clear();
            return send(register("billing")).statusCode() < 300 && CHECK.seen.equals(List.of(Edge.SHORTCUT));
        });
    }

    @AfterAll
    static void stop() {
        client.close();
        server.close();
    }

    @Test
    void reachesAServletRequest() throws Exception {
        assertChecked(get("/api/v1/namespaces/default/services"), Edge.SERVLET, 200);
    }

    @Test
    void reachesADirectRegistrationBeforeItChangesAnything() throws Exception {
        // 201, not 200: the rejected attempt has not registered the instance.
        assertChecked(register("orders"), Edge.SHORTCUT, 201);

        await().atMost(PATIENCE).untilAsserted(() -> assertThat(send(get("/api/v1/audit")).body())
                .containsPattern("\"instance\\.register\"[^}]*\"orders\"[^}]*},\"outcome\":\"forbidden\""));
    }

    @Test
    void reachesALookupThatAShortcutServes() throws Exception {
        for (String query : List.of("", "?consistency=linearizable")) {
            HttpRequest.Builder lookup = get(SERVICES + "billing" + query);
            assertThat(send(lookup).statusCode()).as("the first one, which the handler serves").isEqualTo(200);

            assertChecked(lookup, Edge.SHORTCUT, 200);
        }
    }

    @Test
    void reachesAForeignProtocol() throws Exception {
        int port = server.getBean(Ports.class).url(Protocol.CONSUL).orElseThrow().getPort();
        URI key = URI.create("http://127.0.0.1:" + port + "/v1/kv/colour");
        HttpRequest.Builder create = HttpRequest.newBuilder(URI.create(key + "?cas=0"))
                .PUT(BodyPublishers.ofString("blue"));

        assertThat(assertChecked(create, Edge.PROTOCOL, 200)).as("created only by the second call").startsWith("true");
        assertChecked(HttpRequest.newBuilder(key), Edge.PROTOCOL, 200);
    }

    /** Sends a request that is rejected, then again; returns the body of the second response. */
    private static String assertChecked(HttpRequest.Builder request, Edge edge, int status) throws Exception {
        CHECK.seen.clear();
        CHECK.closed = true;
        try {
            HttpResponse<String> rejected = send(request);

            assertThat(rejected.statusCode()).isEqualTo(403);
            assertThat(rejected.body()).contains(REASON);
        } finally {
            CHECK.closed = false;
        }
        HttpResponse<String> admitted = send(request);
        assertThat(admitted.statusCode()).isEqualTo(status);
        assertThat(CHECK.seen).as("edges of the rejected and of the admitted call").containsExactly(edge, edge);
        return admitted.body();
    }

    private static HttpRequest.Builder register(String service) {
        return get(SERVICES + service + "/instances/one").header("Content-Type", "application/json")
                .PUT(BodyPublishers.ofString(REGISTRATION));
    }

    private static HttpRequest.Builder get(String path) {
        return HttpRequest.newBuilder(api.resolve(path));
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return client.send(request.timeout(PATIENCE).build(), BodyHandlers.ofString());
    }
}
