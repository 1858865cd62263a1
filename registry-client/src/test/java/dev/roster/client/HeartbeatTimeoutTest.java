package dev.roster.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.registry.FailingIndicator;
import dev.roster.api.registry.InstanceRegistration;
import dev.roster.client.StubServer.Answer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Heartbeats of a lease that is much shorter than the request timeout, against a scripted server. */
class HeartbeatTimeoutTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final Duration TTL = Duration.ofSeconds(3);
    private static final InstanceRegistration REGISTRATION = new InstanceRegistration("127.0.0.1", 80, null, TTL, null,
            null);
    private static final Answer REGISTERED = Answer.json(201, """
            {"namespace": "default", "service": "orders", "id": "a", "host": "127.0.0.1", "port": 80, "secure": false,
             "metadata": {}, "registeredAt": "2026-01-02T03:04:05Z", "revision": 7}""");
    private static final Answer RENEWED = Answer.json(200, """
            {"digest": "d1", "count": 1, "instances": [{"namespace": "default", "service": "orders", "id": "a"}]}""");
    private static final Answer NEVER = (stub, exchange, body) -> {};

    private StubServer server;
    private RosterClient client;

    @BeforeEach
    void open() throws IOException {
        server = new StubServer().otherwise(RENEWED);
        client = RosterClient.builder().address(server.address()).requestTimeout(Duration.ofHours(1)).nanos(() -> 0)
                .build();
    }

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    @Test
    void anInstanceRepeatsAHeartbeatThatGetsNoResponse() {
        server.next(REGISTERED).next(NEVER);

        client.keep("orders", "a", REGISTRATION);

        awaitTwo("/instances/a/heartbeat");
    }

    @Test
    void anUnhealthyInstanceRepeatsAHeartbeatThatGetsNoResponse() {
        server.next(REGISTERED).next(NEVER);

        client.keepUnhealthy("orders", "a", REGISTRATION, List.of(new FailingIndicator("db", null)));

        awaitTwo("/unhealthy/heartbeat");
    }

    @Test
    void aSessionRepeatsAHeartbeatThatGetsNoResponse() {
        server.next(Answer.json(201, """
                {"namespace": "default", "id": "00000000000000a1", "ttl": "PT3S", "name": "test", "owner": "o",
                 "openedAt": "2026-01-02T03:04:05Z", "revision": 1}""")).next(NEVER);

        client.keepSession(TTL, "test").openSession();

        awaitTwo("/keep-alive");
    }

    @Test
    void aSharedLeaseWaitsForASlowServerAtTheSecondAttempt() {
        Answer slow = (stub, exchange, body) -> {
            CompletableFuture.runAsync(() -> {}, CompletableFuture.delayedExecutor(TTL.toSeconds(), TimeUnit.SECONDS))
                    .join();
            RENEWED.give(stub, exchange, body);
        };
        server.next(REGISTERED).next(slow).next(slow);
        LeasedInstance instance = client.leasedInstance("orders", "a");
        instance.register(REGISTRATION);

        instance.renew();

        assertThat(count("/heartbeat")).isEqualTo(2);
    }

    private void awaitTwo(String pathEnd) {
        await().atMost(SOON).until(() -> count(pathEnd) >= 2);
    }

    private long count(String pathEnd) {
        return server.asked().stream().filter(asked -> asked.target().endsWith(pathEnd)).count();
    }
}
