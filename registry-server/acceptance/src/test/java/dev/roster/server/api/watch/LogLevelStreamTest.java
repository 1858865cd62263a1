package dev.roster.server.api.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.Problem;
import dev.roster.api.logging.LogLevelRequest;
import dev.roster.api.logging.LogLevelState;
import dev.roster.api.logging.TemporaryLogLevel;
import dev.roster.api.security.IssuedToken;
import dev.roster.client.Credentials;
import dev.roster.client.LogLevelOperations;
import dev.roster.client.LogLevelReceiver;
import dev.roster.client.RosterClient;
import dev.roster.server.ServerTest;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who gets temporary log levels by a stream, and who does not. */
class LogLevelStreamTest extends ServerTest {
    private static final String HERE = "/api/v1/namespaces/log-levels";
    private static final String HEADER = "Roster-Log-Levels-For";
    private static final String SUPPORTED = """
            {"host":"127.0.0.1","port":1,"ttl":"PT1H","metadata":{"roster.log-levels":"enabled"}}""";
    private static final String WATCH_ORDERS = """
            {"services":[{"namespace":"log-levels","name":"orders"}]}""";

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @AfterEach
    void close() {
        http.shutdownNow();
    }

    @Test
    void reachOnlyTheInstanceThatAsksAndMay() throws Exception {
        String orders = tokenOf("orders");
        String consumer = tokenOf("checkout");
        String levels = HERE + "/services/orders/instances/a/log-levels";
        call("PUT", HERE + "/services/orders/instances/a", SUPPORTED);

        try (EventReader own = watch(orders, "log-levels/orders/a", WATCH_ORDERS);
                EventReader sibling = watch(orders, "log-levels/orders/b", WATCH_ORDERS);
                EventReader older = watch(orders, null, WATCH_ORDERS);
                EventReader other = watch(consumer, "log-levels/orders/a", WATCH_ORDERS)) {
            for (EventReader stream : List.of(own, sibling, older, other)) {
                assertThat(next(stream).name()).isEqualTo("snapshot");
            }
            assertThat(next(own).data()).contains("\"levels\":[]");
            assertThat(next(sibling).data()).contains("\"levels\":[]");

            call("POST", levels, "{\"logger\":\"com.shop\",\"level\":\"debug\"}");
            call("PUT", HERE + "/services/orders/instances/marker", SUPPORTED);

            assertThat(next(own).data()).contains("\"logger\":\"com.shop\",\"level\":\"DEBUG\",\"state\":\"pending\"");
            for (EventReader stream : List.of(own, sibling, older, other)) {
                assertThat(next(stream).data()).contains("marker").doesNotContain("com.shop");
            }
        }
        assertThat(send(withToken(get(levels), consumer)).statusCode()).isEqualTo(403);
        assertThat(send(json(withToken(get(levels), orders), "POST", "{\"logger\":\"x\",\"level\":\"TRACE\"}"))
                .statusCode()).isEqualTo(403);
    }

    @Test
    void theJavaClientSetsReceivesAndEndsThem() {
        call("PUT", HERE + "/services/billing/instances/a", SUPPORTED);
        List<String> seen = new CopyOnWriteArrayList<>();
        try (RosterClient client = RosterClient.builder().address("http://127.0.0.1:" + port())
                .credentials(Credentials.token(adminToken()))
                .namespace("log-levels").build()) {
            LogLevelOperations levels = client.logLevels();
            levels.set("billing", "a", new LogLevelRequest("com.shop.Cart$Line", "TRACE", null, "ticket 4711"));
            client.receiveLogLevels("billing", "a", new LogLevelReceiver.Target() {
                @Override
                public void apply(TemporaryLogLevel level) {
                    seen.add(level.level());
                }

                @Override
                public void restore(TemporaryLogLevel level) {
                    seen.add("restored");
                }
            });
            await().atMost(PATIENCE)
                    .until(() -> levels.list("billing", "a").levels().getFirst().state() == LogLevelState.ACTIVE);

            levels.end("billing", "a", "com.shop.Cart$Line");

            await().atMost(PATIENCE).until(() -> levels.list("billing", "a").levels().isEmpty());
            assertThat(seen).containsExactly("TRACE", "restored");

            call("POST", HERE + "/services/billing/log-levels", "{\"logger\": \"sql\", \"level\": \"DEBUG\"}");
            await().atMost(PATIENCE)
                    .until(() -> levels.list("billing", "a").levels().getFirst().state() == LogLevelState.ACTIVE);
            call("DELETE", HERE + "/services/billing/log-levels/sql", "");
            await().atMost(PATIENCE).until(() -> levels.list("billing", "a").levels().isEmpty());
            assertThat(seen).as("with a level for all instances").containsExactly("TRACE", "restored", "DEBUG",
                    "restored");
        }
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(call("GET", "/api/v1/audit?namespace=log-levels", "").body())
                        .contains("log-level.set", "log-level.end", "TRACE for PT15M, reason: ticket 4711")
                        .doesNotContain("log-level-report"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "log-levels/orders/a/b", "Log Levels/orders/a", "log-levels/orders/"})
    void aMalformedHeaderIsNamed(String value) {
        assertThat(
                problem(send(json(withToken(get("/api/v1/watch"), adminToken()).header(HEADER, value), "POST", "{}")))
                        .violations())
                .extracting(Problem.Violation::field).containsExactly(HEADER);
    }

    private String tokenOf(String application) {
        call("PUT", HERE + "/applications/" + application, "{}");
        return read(call("POST", HERE + "/applications/" + application + "/tokens", "{\"description\":\"test\"}"),
                IssuedToken.class).secret();
    }

    private HttpResponse<String> call(String method, String path, String body) {
        HttpResponse<String> response = send(json(withToken(get(path), adminToken()), method, body));
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
        return response;
    }

    private EventReader watch(String token, @Nullable String instance, String body) throws Exception {
        HttpRequest.Builder request = json(withToken(get("/api/v1/watch"), token), "POST", body);
        HttpResponse<InputStream> response = http.send(
                (instance == null ? request : request.header(HEADER, instance)).build(),
                HttpResponse.BodyHandlers.ofInputStream());
        assertThat(response.statusCode()).isEqualTo(200);
        return new EventReader(response.body());
    }

    private static EventReader.Event next(EventReader stream) throws InterruptedException {
        EventReader.Event event = stream.next(PATIENCE);
        return event.name().equals("progress") ? next(stream) : event;
    }
}
