package dev.roster.server.api.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceLease;
import dev.roster.api.registry.InstanceRegistration;
import dev.roster.client.Credentials;
import dev.roster.client.LeasedInstance;
import dev.roster.client.RosterClient;
import dev.roster.client.RosterRejectedException;
import dev.roster.server.ServerTest;
import dev.roster.server.fixture.MovableClock;
import dev.roster.server.store.Command;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Store;
import dev.roster.server.store.codec.CommandCodec;
import dev.roster.server.store.state.Replicator;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;

/** Shared leases with the real client, and what a registration costs in the log. */
class SharedLeaseApiTest extends ServerTest {
    private static final Duration TTL = Duration.ofMinutes(10);
    private static final InstanceRegistration REGISTRATION = new InstanceRegistration("127.0.0.1", 1, null, TTL, null,
            null);

    private final MovableClock clock = new MovableClock();

    @Autowired
    private Store store;
    @Autowired
    private Replicator replicator;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRegistrationAndADeregistrationAreOneCommandEachWithTheirAuditEntry(boolean shared) {
        String service = "cost-" + shared;
        Queue<Command> commands = new ConcurrentLinkedQueue<>();
        AtomicBoolean recording = new AtomicBoolean(true);
        replicator.stateMachine().addListener((command, _) -> {
            if (command != null && recording.get()) {
                commands.add(command);
            }
        });
        HttpRequest.Builder request = asAdmin("/api/v1/namespaces/leasing/services/" + service + "/instances/a");
        HttpResponse<String> response = send(
                json(shared ? request.copy().header(InstanceLease.HEADER, "cost") : request.copy(), "PUT",
                        "{\"host\":\"127.0.0.1\",\"port\":1,\"ttl\":\"PT10M\"}"));
        LeaseId lease = leases(service).getFirst();
        assertThat(response.headers().firstValue(InstanceLease.HEADER).isPresent()).isEqualTo(shared);
        assertThat(send(request.DELETE()).statusCode()).isEqualTo(204);
        recording.set(false);

        assertThat(store.findLease(lease)).isEmpty();
        List<String> own = commands.stream()
                .map(command -> command + new String(CommandCodec.encodeCommand(command), StandardCharsets.ISO_8859_1))
                .filter(text -> text.contains(service) || text.contains(lease.toString())).toList();
        assertThat(own).satisfiesExactly(first -> assertThat(first).contains("instance.register"),
                second -> assertThat(second).contains("instance.deregister"));
    }

    @Test
    void aClientLearnsOfARemovedInstanceAndRemovesAReleasedOne() {
        try (RosterClient client = client()) {
            LeasedInstance removed = client.leasedInstance("three", "removed");
            LeasedInstance released = client.leasedInstance("three", "released");
            LeasedInstance kept = client.leasedInstance("three", "kept");
            List.of(removed, released, kept).forEach(instance -> instance.register(REGISTRATION));
            assertThat(leases("three")).hasSize(1);

            client.registry().deregister("three", "removed");
            released.release();
            kept.renew();
            assertThatThrownBy(removed::renew).isInstanceOfSatisfying(RosterRejectedException.class,
                    e -> assertThat(e.is("instance-not-found")).isTrue());
            assertThat(client.registry().find("three", "released")).isPresent();

            clock.advance(TTL.plusSeconds(1));
            kept.renew();
            assertThat(client.registry().get("three").instances()).map(Instance::id).containsExactly("kept");
            client.registry().deregister("three", "kept");
        }
    }

    @Test
    void aPredecessorWithTheSameIdNeedNotRegisterOverItsSuccessor() {
        try (RosterClient first = client(); RosterClient second = client()) {
            LeasedInstance predecessor = first.leasedInstance("twice", "a");
            LeasedInstance successor = second.leasedInstance("twice", "a");
            predecessor.register(REGISTRATION);
            successor.register(new InstanceRegistration("127.0.0.1", 2, null, TTL, null, null));

            List.of(predecessor, successor, predecessor, successor).forEach(LeasedInstance::renew);

            assertThat(second.registry().get("twice").instances()).map(Instance::port).containsExactly(2);
            second.registry().deregister("twice", "a");
        }
    }

    @Test
    void keptInstancesAfterTheFirstShareALease() {
        List<LeaseId> leases;
        try (RosterClient client = client()) {
            for (int i = 0; i < 5; i++) {
                assertThat(client.keep("kept", "i" + i, REGISTRATION).registered()).succeedsWithin(PATIENCE);
            }
            leases = leases("kept");
            assertThat(leases).map(store::instanceCount).containsExactly(1, 4);
        }
        assertThat(leases).allMatch(lease -> store.findLease(lease).isEmpty());
    }

    @Test
    void endingALeaseRemovesItsInstancesAndIsAudited() {
        send(json(asAdmin("/api/v1/namespaces/leasing/services/ended/instances/a").header(InstanceLease.HEADER,
                "ended-lease"), "PUT", "{\"host\":\"127.0.0.1\",\"port\":1,\"ttl\":\"PT10M\"}"));

        assertThat(send(asAdmin("/api/v1/instance-leases/ended-lease").DELETE()).statusCode()).isEqualTo(204);

        assertThat(leases("ended")).isEmpty();
        Awaitility.await().atMost(PATIENCE).untilAsserted(
                () -> assertThat(send(asAdmin("/api/v1/audit?action=instance.deregister&limit=1000")).body())
                        .contains("ended-lease"));
        assertThat(problem(send(json(asAdmin("/api/v1/instance-leases/ended-lease/heartbeat"), "PUT", "{}"))).code())
                .isEqualTo("lease-not-found");
    }

    private RosterClient client() {
        return RosterClient.builder().address("http://localhost:" + port()).namespace("leasing")
                .credentials(() -> Credentials.token(adminToken())).clock(clock).build();
    }

    private List<LeaseId> leases(String service) {
        return store.view().read(KeyRange.prefix("registry/leasing/" + service + "!"), 100).keys().stream()
                .map(KeyValue::lease).distinct().toList();
    }
}
