package dev.roster.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.registry.FailingIndicator;
import dev.roster.api.registry.InstanceRegistration;
import dev.roster.client.StubServer.Answer;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An unhealthy instance against a scripted server. The time to live is far shorter than a real server allows. */
class UnhealthyInstanceKeeperTest {
    private static final String PATH = "/api/v1/namespaces/default/services/orders/instances/a";
    private static final String REPORT = "PUT " + PATH + "/unhealthy";
    private static final String RENEW = REPORT + "/heartbeat";
    private static final String DEREGISTER = "DELETE " + PATH;
    private static final Answer DONE = Answer.json(204, "");

    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
    private StubServer server;
    private RosterClient client;

    @BeforeEach
    void open() throws IOException {
        server = new StubServer().otherwise(DONE);
        client = RosterClient.builder().address(server.address()).clock(now::get).build();
    }

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    @Test
    void reportsMaskedAndAgainWhenTheServerHasForgotten() {
        server.next(DONE).next(Answer.problem(404, "instance-not-found", ""));
        UnhealthyInstanceKeeper keeper = keep();

        assertBeginsWith(REPORT, RENEW, REPORT, RENEW);
        assertThat(reports().getFirst()).contains("password=***").doesNotContain("hunter2");
        keeper.close();
        assertThat(lines()).contains(DEREGISTER);
    }

    @Test
    void deregistersOnceIfTheReportIsRejectedAndKeepsTrying() {
        Answer rejected = Answer.problem(400, "invalid-argument", "");
        server.next(rejected).next(DONE).next(rejected);
        keep();

        assertBeginsWith(REPORT, DEREGISTER, REPORT, REPORT, RENEW);
    }

    @Test
    void replacesAHealthyRegistrationWithoutDrainingIt() {
        server.next(Answer.problem(409, "conflict", "")).next(Answer.json(200, """
                {"namespace": "default", "service": "orders", "id": "a", "host": "h", "port": 80,
                 "registeredAt": "2026-01-02T03:04:05Z", "revision": 7}"""));
        UnhealthyInstanceKeeper keeper = keep();

        assertBeginsWith(REPORT, "GET " + PATH, REPORT + "?replaces=7", RENEW);
        keeper.release();
        assertThat(lines()).doesNotContain(DEREGISTER);
    }

    @Test
    void reportsAnotherMessageOnceAMinuteAndAnotherIndicatorAtOnce() {
        UnhealthyInstanceKeeper keeper = keep();
        assertBeginsWith(REPORT, RENEW);

        keeper.update(List.of(new FailingIndicator("db", "timeout")));
        int before = lines().size();
        await().until(() -> lines().size() > before + 2);
        assertThat(reports()).hasSize(1);

        now.set(Instant.EPOCH.plus(UnhealthyInstanceKeeper.MESSAGE_INTERVAL));
        await().until(() -> reports().getLast().contains("timeout"));
        keeper.update(List.of(new FailingIndicator("disk", null)));
        await().until(() -> reports().getLast().contains("disk"));
    }

    private UnhealthyInstanceKeeper keep() {
        return client.keepUnhealthy("orders", "a",
                new InstanceRegistration("h", 80, null, Duration.ofMillis(90), null, null),
                List.of(new FailingIndicator("db", "password=hunter2")));
    }

    private void assertBeginsWith(String... expected) {
        await().until(() -> lines().size() >= expected.length);
        assertThat(lines()).startsWith(expected);
    }

    private List<String> reports() {
        return server.asked().stream().filter(asked -> asked.line().equals(REPORT)).map(StubServer.Asked::body)
                .toList();
    }

    private List<String> lines() {
        return server.asked().stream().map(StubServer.Asked::line).toList();
    }
}
