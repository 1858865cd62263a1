package dev.roster.system.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.server.store.DataVersion;
import dev.roster.system.operations.ServerCommand;
import dev.roster.system.released.ReleasedServer;
import dev.roster.system.walkthrough.ConstantLoad;
import dev.roster.system.walkthrough.SampleProcess;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcessBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.JsonNode;

/**
 * Three members of the last release are upgraded by {@code cluster upgrade}, taken back, and upgraded for good, under load and
 * with kills at random moments. The applications have the starter of that release. On each way members of one version follow a leader of the other. Nothing acknowledged is lost,
 * streams tell every change once and in order, a lock has one holder, who sends heartbeats stays, and no call between
 * two applications fails.
 *
 * <p>{@code -Droster.upgrade.rounds} says how often, {@code .kills} how many there are on each way, {@code .seed}
 * repeats what clients do and whom kills hit.
 */
@Isolated
@Tag("long")
class RollingUpgradeIT {

    private static final int ROUNDS = Integer.getInteger("roster.upgrade.rounds", 1);
    private static final int KILLS = Integer.getInteger("roster.upgrade.kills", 0);
    private static final long SEED = Long.getLong("roster.upgrade.seed", System.nanoTime());
    private static final Duration PATIENCE = Duration.ofSeconds(120);
    private static final int CLIENTS = 4;
    private static final int INSTANCES_OF_EACH = 16;
    private static final int MOST_EVENTS = 50;
    private static final int KEPT_ALIVE = 50;
    private static final List<String> NAMESPACES = IntStream.range(0, CLIENTS).mapToObj(i -> "c" + i).toList();

    private final Random random = new Random(SEED);
    private final List<RosterProcessBuilder> settings = new ArrayList<>();

    @TempDir
    Path directory;

    @Test
    void losesNothingOnTheWayThereAndBack() throws Exception {
        ReleasedServer release = ReleasedServer.last();
        Path released = release.jar();
        Path ordersJar = release.sample("orders");
        int ordersPort = freePort();
        System.out.println("roster.upgrade.seed=" + SEED);
        try (RosterCluster cluster = RosterCluster.start(3, builder -> {
            settings.add(builder);
            builder.property("roster.watch.progress-interval", "1s").property("roster.cluster.finalize-after", "1h")
                    .serverJar(released);
        });
                HttpApi api = new HttpApi(cluster.token());
                Supervisor supervisor = new Supervisor(cluster, settings, new Random(random.nextLong()));
                SampleProcess inventory = sample(release.sample("inventory"), freePort(), cluster);
                SampleProcess orders = sample(ordersJar, ordersPort, cluster)) {
            await("orders finds inventory").atMost(PATIENCE).until(() -> orders.get("/orders/book").startsWith("200"));
            List<Follower> followers = follow(cluster, api);
            registerKeptAlive(cluster, api);
            Churn churn = new Churn(api, cluster.addresses(), NAMESPACES, INSTANCES_OF_EACH, random);
            LockedPublishers publishers = new LockedPublishers(cluster);
            ConstantLoad calls = new ConstantLoad(ordersPort, 2, Duration.ofMillis(50));
            try (churn;
                    publishers;
                    calls;
                    Heartbeats heartbeats = new Heartbeats(api, cluster.addresses(), "alive", KEPT_ALIVE)) {
                for (int round = 0; round < ROUNDS; round++) {
                    upgrade(cluster, supervisor, publishers, RosterProcessBuilder::ownServerJar);
                    assertThat(versions(cluster, api)).containsOnly(DataVersion.NEWEST.toString());
                    assertThat(cluster.client().cluster().status().finalized())
                            .isFalse();
                    upgrade(cluster, supervisor, publishers, member -> member.serverJar(released));
                    assertThat(versions(cluster, api)).as("back at %s", release)
                            .containsOnly(DataVersion.PREVIOUS.toString());
                }
                settings.forEach(member -> member.property("roster.cluster.finalize-after", "5s"));
                upgrade(cluster, supervisor, publishers, RosterProcessBuilder::ownServerJar);
                await("the cluster finalizes the upgrade").atMost(PATIENCE)
                        .until(() -> cluster.client().cluster().status().finalized());
                publishers.awaitMore();
                assertThat(heartbeats.missing()).as("instances that were kept alive and are gone").isZero();
            }
            System.out.printf("%d calls between applications, %d failed, the slowest took %d ms%n",
                    calls.answered() + calls.failures().size(), calls.failures().size(), calls.longest().toMillis());
            judge(churn, followers);
            publishers.judge(cluster.client());
            assertSameEverywhere(cluster, api, churn.newest());
            cluster.members().forEach(
                    member -> assertThat(member.log()).doesNotContain("has diverged", "have different data"));
            assertThat(calls.failures()).as(() -> "failed calls; the log of inventory:\n" + inventory.log()).isEmpty();
        }
    }

    private void upgrade(RosterCluster cluster, Supervisor supervisor, LockedPublishers publishers,
            UnaryOperator<RosterProcessBuilder> program) throws Exception {
        Path token = Files.writeString(directory.resolve("token"), cluster.token());
        String members = cluster.members().stream().map(member -> cluster.id(member) + "=" + member.address())
                .collect(Collectors.joining(","));
        System.out.println("The members begin to restart at " + Instant.now());
        supervisor.install(program, KILLS);

        ServerCommand command = ServerCommand.run(directory, Duration.ofMinutes(15), "cluster", "upgrade",
                "--url=" + cluster.addresses().getFirst(), "--token-file=" + token, "--members=" + members,
                "--settle=1s", "--restart=" + supervisor.restartCommand());

        System.out.print(command.output());
        assertThat(command.exitCode()).as(() -> command.output() + cluster.logTails()).isZero();
        // Two programs may know the same data version, so that alone does not show that they were exchanged.
        assertThat(command.output()).contains("Restarted 3 of 3 members.");
        supervisor.awaitCalm();
        publishers.awaitMore();
        System.out.printf("The longest wait for a publication was %d ms%n", publishers.takeLongestWait().toMillis());
    }

    private SampleProcess sample(Path jar, int port, RosterCluster cluster) throws IOException {
        return SampleProcess.start(jar, port, cluster.addresses().getFirst(), cluster.token(),
                Files.createTempDirectory(directory, "sample"),
                Map.of("SPRING_CLOUD_LOADBALANCER_RETRY_ENABLED", "false", "ROSTER_CLIENT_ADDRESSES",
                        cluster.addresses().stream().map(URI::toString).collect(Collectors.joining(","))));
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private List<Follower> follow(RosterCluster cluster, HttpApi api) {
        List<Follower> followers = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            followers.add(new Follower("follower-" + i, api, cluster.addresses(), NAMESPACES, MOST_EVENTS,
                    new Random(random.nextLong())));
        }
        await("all follow").atMost(PATIENCE)
                .until(() -> followers.stream().allMatch(follower -> follower.position() > 0));
        return followers;
    }

    private static void registerKeptAlive(RosterCluster cluster, HttpApi api) throws IOException, InterruptedException {
        for (int i = 0; i < KEPT_ALIVE; i++) {
            URI member = cluster.addresses().get(i % 3);
            assertThat(api.send(member, "PUT", "/namespaces/default/services/alive/instances/i" + i,
                    "{\"host\":\"127.0.0.1\",\"port\":8080,\"ttl\":\"PT20S\"}").statusCode()).isEqualTo(201);
        }
    }

    /** Returns the newest data version that each member says it knows. */
    private static List<String> versions(RosterCluster cluster, HttpApi api) {
        return cluster.members().stream().map(member -> api.read(member.address(), "/cluster").path("members")
                .path(cluster.members().indexOf(member)).path("dataVersion").asString("-")).toList();
    }

    private static void judge(Churn churn, List<Follower> followers) throws InterruptedException {
        StreamJudge judge = new StreamJudge(churn.courses());
        for (Follower follower : followers) {
            await(follower.name() + " is told the rest").atMost(PATIENCE)
                    .until(() -> follower.position() >= churn.newest());
            follower.close();
            judge.judge(follower.name(), churn.courses().keySet(), follower.told());
            assertThat(follower.violations()).isEmpty();
        }
        System.out.printf("%d changes acknowledged, %d unknown, %d violations%n", churn.acknowledged(), churn.unknown(),
                judge.violations().size());
        assertThat(judge.violations()).isEmpty();
        assertThat(churn.surprises()).as("answers that should not have been given").isEmpty();
    }

    /** The streams were read at all members in turn; this sees each of them whole. */
    private static void assertSameEverywhere(RosterCluster cluster, HttpApi api, long revision) {
        for (String namespace : NAMESPACES) {
            String path = "/namespaces/" + namespace + "/services/s/instances?limit=1000&consistency=linearizable";
            JsonNode first = api.read(cluster.addresses().getFirst(), path).path("items");
            assertThat(first.isMissingNode()).as(namespace + " after revision " + revision).isFalse();
            for (URI other : cluster.addresses()) {
                assertThat(api.read(other, path).path("items")).as(namespace + " at " + other).isEqualTo(first);
            }
        }
    }
}
