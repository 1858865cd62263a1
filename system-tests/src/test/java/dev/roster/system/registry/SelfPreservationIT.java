package dev.roster.system.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.registry.InstanceRegistration;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import java.net.URI;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Half of a service falls silent, as after a restart with new ids, and then the leader dies. */
@Isolated
@Tag("long")
class SelfPreservationIT {

    private static final int ALIVE = 30;
    private static final Duration TTL = Duration.ofSeconds(8);
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String CROWD = "/namespaces/default/services/crowd";

    @Test
    void callersGetTheLiveInstancesAndAnElectionNeitherRestartsTheHoldNorDefeatsARelease() throws Exception {
        try (RosterCluster cluster = RosterCluster.start(3,
                builder -> builder.property("roster.lease.hold-back.minimum", "2")
                        .property("roster.lease.hold-back.threshold", "0.05"));
                HttpApi api = new HttpApi(cluster.token())) {
            IntStream.range(0, 2 * ALIVE).parallel().forEach(i -> cluster.client().registry().register("crowd", "i" + i,
                    new InstanceRegistration("127.0.0.1", 1024 + i, null, TTL, null, null)));
            try (Heartbeats heartbeats = new Heartbeats(api, cluster.addresses(), "crowd", ALIVE)) {
                RosterProcess leader = cluster.awaitLeader();
                URI asked = cluster.followers().getFirst().address();
                await("only the live ones are offered").atMost(PATIENCE)
                        .until(() -> api.read(asked, CROWD + "?healthy=true").path("instances").size() == ALIVE);
                Duration before = await().atMost(PATIENCE).until(() -> heldFor(api, asked),
                        held -> held.compareTo(Duration.ofSeconds(5)) > 0);

                leader.kill();
                cluster.awaitLeader();

                assertThat(await().atMost(PATIENCE).ignoreExceptions().until(() -> heldFor(api, asked),
                        Duration::isPositive)).as("the hold goes on").isGreaterThan(before.dividedBy(2));
                assertThat(api.read(asked, CROWD + "?healthy=true").path("instances")).hasSize(ALIVE);
                assertThat(api.read(asked, CROWD).path("instances")).hasSizeGreaterThan(ALIVE);

                leader.start();
                leader.awaitReady();
                cluster.awaitLeader().kill();
                URI next = cluster.awaitLeader().address();
                await().atMost(PATIENCE)
                        .until(() -> api.send(next, "POST", "/cluster/leases/release", "").statusCode() == 200);

                await("the release removes the silent ones").atMost(PATIENCE).ignoreExceptions()
                        .until(() -> api.read(next, CROWD).path("instances").size() == ALIVE);
                assertThat(heartbeats.missing()).isZero();
            }
        }
    }

    private static Duration heldFor(HttpApi api, URI member) {
        return Duration.parse(api.read(member, "/cluster/leases").path("heldFor").asString());
    }
}
