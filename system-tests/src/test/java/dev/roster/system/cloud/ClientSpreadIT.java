package dev.roster.system.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.registry.InstanceRegistration;
import dev.roster.api.security.Role;
import dev.roster.client.Credentials;
import dev.roster.client.RosterClient;
import dev.roster.system.JavaProcess;
import dev.roster.system.operations.ServerCommand;
import dev.roster.test.FreePorts;
import dev.roster.test.RosterProcess;
import dev.roster.test.RosterProcessBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.json.JsonMapper;

/**
 * Clients watch a service that keeps changing, while a read replica is added and later killed. They spread over both
 * members and return, and each sees every change once, in order.
 */
@Tag("long")
class ClientSpreadIT {

    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final int CLIENTS = 40;
    private static final int MAX_BACKLOG = 3;

    @TempDir
    Path directory;

    private final List<AutoCloseable> running = new ArrayList<>();
    private final List<List<Integer>> seen = new ArrayList<>();
    private int registered;

    /** How the clients can reach the replica. */
    enum Route {
        LIST, BALANCER, ADVERTISED, AGENT, AGENT_BEHIND_BALANCER
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable one : running.reversed()) {
            one.close();
        }
    }

    @ParameterizedTest
    @EnumSource
    void clientsMoveToANewReplicaWithoutLosingAnEvent(Route route) throws IOException {
        RosterProcessBuilder voterSettings = RosterProcess.builder().startTimeout(PATIENCE)
                .property("roster.cluster.member", "a").property("roster.cluster.joins-by-itself", "true");
        RosterProcessBuilder replicaSettings = RosterProcess.builder().startTimeout(PATIENCE)
                .property("roster.cluster.member", "r")
                .property("roster.cluster.replica", "true");
        RosterProcess voter = keep(voterSettings.build());
        RosterProcess replica = keep(replicaSettings.build());
        String voters = "a=127.0.0.1:" + voter.clusterPort();
        voterSettings.property("roster.cluster.members", voters);
        replicaSettings.property("roster.cluster.members", voters + ",r=127.0.0.1:" + replica.clusterPort());
        if (route == Route.ADVERTISED || route == Route.AGENT) {
            replicaSettings.property("roster.watch.advertised-url", replica.address().toString());
        }
        voter.start().awaitReady();
        List<URI> balancer = loopback(
                keep(new Balancer(List.of(voter.address().getPort(), replica.address().getPort()))).port());
        watch(voter, switch (route) {
            case LIST -> List.of(voter.address(), replica.address());
            case BALANCER -> balancer;
            case ADVERTISED -> List.of(voter.address());
            case AGENT -> startAgent(voter.address());
            case AGENT_BEHIND_BALANCER -> startAgent(balancer.getFirst());
        });
        assertAllAreCurrent();
        String token = voter.issueToken(Role.ADMIN);

        replica.start().awaitReady();
        long began = System.nanoTime();
        changeUntil(voter, () -> metric(replica, token, "streams") >= CLIENTS / 2 - 5);
        System.out.printf("%s: %d of %d streams at the replica after %d s and %d moves%n", route,
                metric(replica, token, "streams"),
                CLIENTS, Duration.ofNanos(System.nanoTime() - began).toSeconds(), metric(voter, token, "moves"));
        assertThat(metric(voter, token, "streams")).isGreaterThanOrEqualTo(CLIENTS / 4);
        assertAllAreCurrent();

        replica.kill();
        changeUntil(voter, () -> metric(voter, token, "streams") >= CLIENTS);
        assertAllAreCurrent();
    }

    /** Each client has its own token, so that an agent does not merge their streams. */
    private void watch(RosterProcess voter, List<URI> addresses) {
        for (int i = 0; i < CLIENTS; i++) {
            List<Integer> sizes = new CopyOnWriteArrayList<>();
            seen.add(sizes);
            keep(RosterClient.builder().addresses(addresses)
                    .credentials(Credentials.token(voter.issueToken(Role.READER))).build())
                    .watch().service("orders", service -> sizes.add(service.instances().size()));
        }
    }

    /** No faster than the clients follow: a request to move waits behind their backlog, which a slow machine would never clear. */
    private void changeUntil(RosterProcess voter, Callable<Boolean> condition) {
        await().atMost(PATIENCE).pollInSameThread().until(() -> {
            if (seen.stream().allMatch(sizes -> sizes.getLast() + MAX_BACKLOG > registered)) {
                voter.client().registry().register("orders", "i" + registered++,
                        new InstanceRegistration("127.0.0.1", 8080, false, Duration.ofHours(1), "a", Map.of()));
            }
            return condition.call();
        });
    }

    private void assertAllAreCurrent() {
        await().atMost(PATIENCE).until(() -> seen.stream().allMatch(sizes -> sizes.contains(registered)));
        assertThat(seen).containsOnly(IntStream.rangeClosed(0, registered).boxed().toList());
    }

    private List<URI> startAgent(URI server) throws IOException {
        int port = FreePorts.next();
        keep(JavaProcess.start(Runtime.version().feature(), directory,
                List.of("-Xmx384m", "-jar", ServerCommand.jar(), "agent",
                        "--roster.agent.servers=" + server, "--roster.agent.port=" + port,
                        "--roster.agent.host=127.0.0.1")));
        return loopback(port);
    }

    private static List<URI> loopback(int port) {
        return List.of(URI.create("http://127.0.0.1:" + port));
    }

    private static int metric(RosterProcess member, String token, String name) throws IOException {
        URLConnection request = member.address().resolve("/actuator/metrics/roster.watch." + name).toURL()
                .openConnection();
        request.setRequestProperty("Authorization", "Bearer " + token);
        try (InputStream response = request.getInputStream()) {
            return JsonMapper.shared().readTree(response).at("/measurements/0/value").asInt();
        }
    }

    private <T extends AutoCloseable> T keep(T resource) {
        running.add(resource);
        return resource;
    }
}
