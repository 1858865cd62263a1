package dev.roster.system.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.PublishRequest;
import dev.roster.client.ConfigOperations;
import dev.roster.system.released.ReleasedServer;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import dev.roster.test.RosterProcessBuilder;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.JsonNode;

/**
 * A cluster with members of the oldest release and of this one, upgraded one after the other under load, with leaders of both, until one
 * goes back: nothing acknowledged is lost, streams tell every change once and in order, and who sends heartbeats stays. {@code -Droster.upgrade.changes}
 * says how many changes are made with each leader, {@code -Droster.upgrade.seed} repeats what clients do.
 */
@Isolated
class RollingUpgradeIT {

    private static final long CHANGES = Long.getLong("roster.upgrade.changes", 300);
    private static final long SEED = Long.getLong("roster.upgrade.seed", System.nanoTime());
    private static final Duration PATIENCE = Duration.ofSeconds(120);
    /** The newest data version that members of today know; they write the first one until somebody is granted something. */
    private static final String NEWEST = "4";
    private static final int CLIENTS = 12;
    private static final int INSTANCES_OF_EACH = 16;
    private static final int MOST_EVENTS = 50;
    private static final int KEPT_ALIVE = 50;
    private static final List<String> NAMESPACES = IntStream.range(0, CLIENTS).mapToObj(i -> "c" + i).toList();

    private final Random random = new Random(SEED);
    private final List<RosterProcessBuilder> settings = new ArrayList<>();
    private final List<ConfigItem> documents = new ArrayList<>();

    @Test
    void losesNothingWithMembersOfTwoVersions() throws Exception {
        Path released = ReleasedServer.require();
        System.out.println("roster.upgrade.seed=" + SEED);
        try (RosterCluster cluster = RosterCluster.start(3, builder -> {
            settings.add(builder);
            builder.property("roster.watch.progress-interval", "1s");
            if (settings.size() < 3) {
                builder.serverJar(released);
            }
        }); HttpApi api = new HttpApi(cluster.token())) {
            List<Follower> followers = follow(cluster, api);
            registerKeptAlive(cluster, api);
            Churn churn = new Churn(api, cluster.addresses(), NAMESPACES, INSTANCES_OF_EACH, random);
            try (churn; Heartbeats heartbeats = new Heartbeats(api, cluster.addresses(), "alive", KEPT_ALIVE)) {
                assertThat(dataVersions(cluster, api)).as("a member of the oldest release says nothing")
                        .containsExactly("-", "-", NEWEST);
                changeWithLeader(cluster, api, churn, "m3");
                changeWithLeader(cluster, api, churn, "m1");

                run(cluster, "m1", RosterProcessBuilder::ownServerJar);
                changeWithLeader(cluster, api, churn, "m2");
                changeWithLeader(cluster, api, churn, "m1");

                run(cluster, "m2", RosterProcessBuilder::ownServerJar);
                changeWithLeader(cluster, api, churn, "m2");
                await("all say what they know").atMost(PATIENCE)
                        .until(() -> dataVersions(cluster, api).equals(List.of(NEWEST, NEWEST, NEWEST)));

                run(cluster, "m1", settings -> settings.serverJar(released));
                changeWithLeader(cluster, api, churn, "m1");
                assertThat(heartbeats.missing()).as("instances that were kept alive and are gone").isZero();
            }
            judge(churn, followers);
            assertSameEverywhere(cluster, api, churn.newest());
            for (ConfigItem document : documents) {
                assertThat(cluster.client().configs().version("led", document.version())).isEqualTo(document);
            }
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
                    "{\"host\":\"10.0.0.1\",\"port\":8080,\"ttl\":\"PT20S\"}").statusCode()).isEqualTo(201);
        }
    }

    /** Has a member lead and waits for changes that were made since. */
    private void changeWithLeader(RosterCluster cluster, HttpApi api, Churn churn, String leader) {
        await(leader + " leads").atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).until(() -> {
            if (cluster.id(cluster.awaitLeader()).equals(leader)) {
                return true;
            }
            api.send(cluster.member(leader).address(), "PUT", "/cluster/leader", "{\"id\":\"" + leader + "\"}");
            return false;
        });
        long before = churn.acknowledged();
        await("changes with " + leader).atMost(PATIENCE).until(() -> churn.acknowledged() >= before + CHANGES);
        ConfigOperations configs = cluster.client().configs();
        PublishRequest next = new PublishRequest(ConfigFormat.TEXT, "by " + leader, null);
        documents.add(
                documents.isEmpty() ? configs.create("led", next) : configs.publish("led", documents.size(), next));
        System.out.printf("%s leads: %d changes so far, %d unknown%n", leader, churn.acknowledged(), churn.unknown());
    }

    /** Has a member go on with another server. */
    private void run(RosterCluster cluster, String member, UnaryOperator<RosterProcessBuilder> server) {
        RosterProcess process = cluster.member(member);
        process.stop();
        server.apply(settings.get(Integer.parseInt(member.substring(1)) - 1));
        process.restart();
        System.out.println(member + " runs the other server");
    }

    /** Returns what the newest member was told by each. */
    private static List<String> dataVersions(RosterCluster cluster, HttpApi api) {
        List<String> versions = new ArrayList<>();
        for (JsonNode member : api.read(cluster.member("m3").address(), "/cluster").path("members")) {
            versions.add(member.path("dataVersion").asString("-"));
        }
        return versions;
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
