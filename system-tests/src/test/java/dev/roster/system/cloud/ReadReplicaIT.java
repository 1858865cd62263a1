package dev.roster.system.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.registry.DrainResult;
import dev.roster.client.RosterClient;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import dev.roster.test.RosterProcessBuilder;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Three voters and a read replica, as whole servers. */
@Tag("long")
@Timeout(600)
class ReadReplicaIT {

    private static final Duration PATIENCE = Duration.ofSeconds(50);
    private static final String INSTANCES = "/api/v1/namespaces/default/services/orders/instances/";

    @AutoClose
    private final RosterCluster cluster = RosterCluster.start();
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<RosterProcess> voters = cluster.members();
    private final RosterClient admin = cluster.client();

    @AfterEach
    void closeConnections() {
        http.shutdownNow();
    }

    @Test
    void servesClientsAndComesAndGoesByItself() throws Exception {
        List<ProtocolPorts> ports = new ArrayList<>();
        RosterProcess replica = cluster.addReplica(member -> ports.add(ProtocolPorts.enable(member)));
        int api = replica.address().getPort();
        assertThat(replicas()).containsExactly("m4 at 127.0.0.1:" + replica.clusterPort());
        List<String> events = new CopyOnWriteArrayList<>();
        Stream<String> lines = http.send(watch(api), BodyHandlers.ofLines()).body();
        Thread stream = Thread.startVirtualThread(() -> lines.forEach(events::add));

        call(api, "PUT", INSTANCES + "a", """
                {"host": "127.0.0.9", "port": 9, "ttl": "PT10M"}""");
        call(api, "PUT", INSTANCES + "a/heartbeat", "");
        await().atMost(PATIENCE).untilAsserted(() -> {
            assertThat(events).anyMatch(line -> line.contains("127.0.0.9"));
            assertThat(call(ports.getFirst().consul(), "GET", "/v1/health/service/orders", "")).contains("127.0.0.9");
            assertThat(call(ports.getFirst().eureka(), "GET", "/eureka/apps", "")).contains("127.0.0.9");
        });

        voters.forEach(RosterProcess::pause);
        assertThat(stream.join(PATIENCE)).as("the stream of a replica that is cut off ends").isTrue();
        assertThat(replica.isReady()).isFalse();
        assertThat(http.send(watch(api), BodyHandlers.ofLines()).statusCode()).isEqualTo(503);
        voters.forEach(RosterProcess::resume);
        cluster.members().forEach(RosterProcess::awaitReady);

        replica.stop();
        await().atMost(PATIENCE).until(() -> replicas().isEmpty());
        replica.start().awaitReady();
        replica.kill();
        // Less than the 16 s for which a silent replica may still have clients.
        assertThat(admin.registry().drain("orders", "a", Duration.ofSeconds(12)).outcome())
                .isEqualTo(DrainResult.Outcome.ACKNOWLEDGED);

        returnsEmptyAtAnotherAddress();
    }

    private void returnsEmptyAtAnotherAddress() throws Exception {
        RosterProcessBuilder builder = RosterProcess.builder().property("roster.cluster.member", "m4")
                .property("roster.cluster.replica", "true");
        try (RosterProcess moved = builder.build()) {
            // One voter is enough to find the others.
            builder.property("roster.cluster.members",
                    "m2=127.0.0.1:%d,m4=127.0.0.1:%d".formatted(voters.get(1).clusterPort(), moved.clusterPort()));
            moved.start().awaitReady();
            assertThat(call(moved.address().getPort(), "GET", INSTANCES + "a", "")).contains("127.0.0.9");
            await().atMost(PATIENCE).untilAsserted(
                    () -> assertThat(replicas()).containsExactly("m4 at 127.0.0.1:" + moved.clusterPort()));

            call(voters.getFirst().address().getPort(), "DELETE", "/api/v1/cluster/members/m4", "");
            await().atMost(PATIENCE).until(() -> !moved.isRunning() && replicas().isEmpty());
        }
    }

    private List<String> replicas() {
        return admin.cluster().status().members().stream().filter(one -> Boolean.TRUE.equals(one.replica()))
                .map(one -> one.id() + " at " + one.address()).toList();
    }

    private HttpRequest watch(int port) {
        return request(port, "POST", "/api/v1/watch", """
                {"services": [{"namespace": "default", "name": "orders"}]}""");
    }

    private String call(int port, String method, String path, String body) throws Exception {
        var response = http.send(request(port, method, path, body), BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 204);
        return response.body();
    }

    private HttpRequest request(int port, String method, String path, String body) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header("Authorization", "Bearer " + cluster.token()).header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(body)).build();
    }
}
