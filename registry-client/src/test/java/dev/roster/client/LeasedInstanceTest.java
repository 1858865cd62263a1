package dev.roster.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.api.registry.InstanceRegistration;
import dev.roster.client.StubServer.Answer;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The requests of two instances that share a lease, against a scripted server. */
class LeasedInstanceTest {
    private static final InstanceRegistration REGISTRATION = new InstanceRegistration("127.0.0.1", 80, null, null, null,
            null);
    private static final Answer REGISTERED = Answer.json(201, """
            {"namespace": "default", "service": "orders", "id": "a", "host": "127.0.0.1", "port": 80, "secure": false,
             "metadata": {}, "registeredAt": "2026-01-02T03:04:05Z", "revision": 7}""");
    private static final Answer BOTH = Answer.json(200, """
            {"digest": "d1", "count": 2, "instances": [{"namespace": "default", "service": "orders", "id": "a"},
             {"namespace": "default", "service": "orders", "id": "b"}]}""");

    private StubServer server;
    private RosterClient client;
    private LeasedInstance a;
    private LeasedInstance b;

    @BeforeEach
    void register() throws IOException {
        server = new StubServer().next(REGISTERED).next(REGISTERED);
        client = RosterClient.builder().address(server.address()).build();
        a = client.leasedInstance("orders", "a");
        b = client.leasedInstance("orders", "b");
        a.register(REGISTRATION);
        b.register(REGISTRATION);
    }

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    @Test
    void sendsOneHeartbeatPerRound() {
        server.next(BOTH).otherwise(Answer.json(200, "{\"digest\": \"d1\", \"count\": 2}"));
        List.of(a, b, b, a, a, b).forEach(LeasedInstance::renew);

        assertThat(renewed()).hasSize(3).containsOnly(renewed().get(0));
        assertThat(server.asked().get(4).body()).contains("d1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"not-found", "lease-not-found"})
    void fallsBackToSingleHeartbeatsWhereTheServerDoesNotShare(String code) {
        server.next(Answer.problem(404, code, "")).otherwise(Answer.json(204, ""));
        List.of(a, b, a, b).forEach(LeasedInstance::renew);

        assertThat(renewed()).hasSize(5).endsWith("a", "b", "a", "b");
    }

    @Test
    void doesNotRelyOnAnEarlierHeartbeatAfterAFailure() {
        server.next(BOTH).next(Answer.problem(401, "unauthenticated", "")).otherwise(BOTH);
        a.renew();
        assertThatThrownBy(a::renew).isInstanceOf(RosterRejectedException.class);
        b.renew();

        assertThat(renewed()).hasSize(3);
    }

    @Test
    void movesToANewLeaseWhenTheOldOneHoldsADeniedService() {
        server.next(Answer.problem(403, "forbidden", "")).next(Answer.problem(404, "instance-not-found", ""))
                .next(REGISTERED).next(BOTH);
        assertThatThrownBy(a::renew).isInstanceOf(RosterRejectedException.class);
        a.register(REGISTRATION);
        a.renew();

        assertThat(renewed()).hasSize(3).doesNotHaveDuplicates();
    }

    /** Returns the lease or instance of each heartbeat. */
    private List<String> renewed() {
        return server.asked().stream().map(StubServer.Asked::target).filter(target -> target.endsWith("/heartbeat"))
                .map(target -> target.replaceAll(".*/([^/]+)/heartbeat", "$1")).toList();
    }
}
