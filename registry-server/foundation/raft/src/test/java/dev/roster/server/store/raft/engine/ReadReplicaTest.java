package dev.roster.server.store.raft.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.store.DataVersion;
import dev.roster.server.store.raft.MembershipChange;
import dev.roster.server.store.raft.MembershipChange.Promote;
import dev.roster.server.store.raft.MembershipChange.TransferLeadership;
import dev.roster.server.store.raft.RaftConfig;
import dev.roster.server.store.raft.membership.DeadReplicas;
import dev.roster.server.store.raft.membership.Membership;
import dev.roster.server.store.raft.membership.MembershipRelay;
import dev.roster.server.store.raft.simulation.Simulated;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Simulated
class ReadReplicaTest {

    private static final List<String> VOTERS = SimulatedCluster.FOUNDERS;

    private static void withReplica(Path directory, Consumer<SimulatedCluster> scenario) {
        SimulatedCluster.run(directory, 1, cluster -> {
            cluster.agreeOnNewestVersion();
            cluster.start("r1");
            cluster.put("r1", "first", "r1");
            cluster.loop.run(Duration.ofSeconds(3));
            scenario.accept(cluster);
        });
    }

    private static AtomixReplicator at(SimulatedCluster cluster, String name) {
        return cluster.member(name).replicator();
    }

    @Test
    void appliesWritesLongBeforeTheNextHeartbeat(@TempDir Path directory) {
        withReplica(directory, cluster -> {
            for (int round = 0; round < 40; round++) {
                // Overlapping writes, so that an append has committed entries and later ones.
                for (String writer : cluster.running()) {
                    cluster.propose(writer, writer, "v" + round);
                    cluster.loop.run(Duration.ofNanos(round * 100_000));
                }
                cluster.loop.run(Duration.ofMillis(20));
                for (String writer : cluster.running()) {
                    assertThat(cluster.get("r1", writer)).isEqualTo("v" + round);
                }
            }
        });
    }

    @Test
    void neverVotesLeadsOrCompletesAQuorum(@TempDir Path directory) {
        withReplica(directory, cluster -> {
            for (MembershipChange change : List.of(new Promote("r1"), new TransferLeadership("r1"))) {
                CompletableFuture<Void> asked = cluster.ask(change);
                assertThat(cluster.succeeds(asked)).isFalse();
                assertThat(asked.exceptionNow()).hasMessageContaining("r1 is a read replica");
            }
            cluster.followers().forEach(cluster::kill);
            CompletableFuture<Void> read = at(cluster, "r1").readBarrier();

            assertThat(cluster.succeeds(cluster.propose("r1", "key", "value"))).isFalse();
            assertThat(cluster.succeeds(read)).isFalse();
            assertThat(cluster.currentLeader()).isEmpty();
            assertThat(cluster.get("r1", "key")).isNull();
        });
    }

    @Test
    void leavesWhenItStopsAndReturnsWithItsData(@TempDir Path directory) {
        withReplica(directory, cluster -> {
            cluster.stop("r1");
            assertThat(cluster.invariants.listed()).isEqualTo(VOTERS);

            cluster.start("r1");
            cluster.put("r1", "key", "value");
            assertThat(cluster.invariants.listed()).contains("r1");
        });
    }

    @Test
    void isDroppedWhenCutOffHoldsNothingUpAndRejoins(@TempDir Path directory) {
        withReplica(directory, cluster -> {
            cluster.network.partition(List.of("r1"));
            cluster.loop.run(Duration.ofSeconds(4));
            assertThat(at(cluster, "r1").leader()).isEmpty();
            assertThat(cluster.succeeds(at(cluster, "m1").agreeOn(DataVersion.NEWEST, false))).isTrue();
            cluster.compactLeadersLog();
            cluster.await("it to be left out", () -> !at(cluster, "m1").peers().contains("r1"));
            assertThat(cluster.invariants.listed()).contains("r1");
            cluster.loop.run(DeadReplicas.DROP_AFTER);
            assertThat(cluster.invariants.listed()).isEqualTo(VOTERS);
            cluster.put("m1", "key", "value");

            cluster.network.heal();
            cluster.await("the write", () -> "value".equals(cluster.get("r1", "key")));
            assertThat(at(cluster, "r1").leader()).isEqualTo(cluster.currentLeader());
            assertThat(at(cluster, "m1").peers()).contains("r1");
        });
    }

    @Test
    void isLeftOutOfDrainsOnlyOnceTheLeaderHasMissedItForLong(@TempDir Path directory) {
        withReplica(directory, cluster -> {
            String follower = cluster.followers().getFirst();
            cluster.network.lose(message -> message.concerns("r1") && message.concerns(follower));
            // The others' membership heartbeats would keep reporting it to the follower as reachable.
            Runnable restoreGossip = cluster.network.lose(message -> message.concerns(follower)
                    && message.subject().contains("atomix-cluster-membership"));
            for (int second = 0; second < 40; second++) {
                cluster.loop.run(Duration.ofSeconds(1));
                assertThat(at(cluster, follower).peers()).contains("r1");
            }
            restoreGossip.run();
            cluster.loop.run(Duration.ofSeconds(3));
            cluster.change(new TransferLeadership(follower));
            cluster.loop.run(Duration.ofSeconds(15));
            assertThat(at(cluster, follower).peers()).as("it may still have streams").contains("r1");
            cluster.await("it to be left out", () -> !at(cluster, follower).peers().contains("r1"));

            cluster.kill("r1");
            cluster.await("all to leave it out",
                    () -> VOTERS.stream().noneMatch(voter -> at(cluster, voter).peers().contains("r1")));
            assertThat(cluster.invariants.listed()).contains("r1");
        });
    }

    @Test
    void repeatsARequestToLeaveThatIsLost(@TempDir Path directory) {
        withReplica(directory, cluster -> {
            cluster.loop.after(Duration.ofMillis(700),
                    cluster.network.lose(message -> message.subject().contains(MembershipRelay.CHANGE)));
            cluster.stop("r1");
            assertThat(cluster.invariants.listed()).isEqualTo(VOTERS);
        });
    }

    @Test
    void leavesDuringAnElection(@TempDir Path directory) {
        withReplica(directory, cluster -> {
            cluster.kill(cluster.leader());
            cluster.stop("r1");
            assertThat(cluster.invariants.listed()).isEqualTo(VOTERS);
        });
    }

    @Test
    void delaysNoWriteWhenItJoinsVanishesOrIsDropped(@TempDir Path directory) {
        SimulatedCluster.run(directory, 1, cluster -> {
            cluster.agreeOnNewestVersion();
            cluster.compactLeadersLog();
            cluster.network.delay(message -> Duration.ofMillis(message.concerns("r1") ? 150 : 0));
            cluster.start("r1");
            writePromptlyUntil(cluster, at(cluster, "r1")::hasCaughtUp);
            cluster.network.partition(List.of("r1"));
            writePromptlyUntil(cluster, () -> cluster.invariants.listed().equals(VOTERS));
            cluster.network.heal();
            writePromptlyUntil(cluster, () -> at(cluster, "r1").leader().isPresent());
        });
    }

    /** Each write must take less virtual time than one message to the replica. */
    private static void writePromptlyUntil(SimulatedCluster cluster, BooleanSupplier done) {
        for (int i = 0; !done.getAsBoolean(); i++) {
            assertThat(i).as("writes").isLessThan(1000);
            CompletableFuture<?> write = cluster.propose(VOTERS.get(i % VOTERS.size()), "key", "v" + i);
            cluster.loop.run(Duration.ofMillis(100));
            assertThat(write).isCompleted();
        }
    }

    @Test
    void anAdminsChangeWaitsForThatOfAReplica(@TempDir Path directory) {
        withReplica(directory, cluster -> {
            cluster.ask(new MembershipChange.RemoveReplica("r1"));

            assertThat(cluster.succeeds(cluster.ask(new MembershipChange.AddLearner("m4")))).isTrue();
        });
    }

    @Test
    void staysOutAfterItHasRemovedItself(@TempDir Path directory) {
        withReplica(directory, cluster -> {
            assertThat(cluster.succeeds(at(cluster, "r1").change(new MembershipChange.Remove("r1")))).isTrue();
            cluster.loop.run(Duration.ofSeconds(10));

            assertThat(cluster.invariants.listed()).isEqualTo(VOTERS);
        });
    }

    @Test
    void theirNumberIsLimited(@TempDir Path directory) {
        withReplica(directory, cluster -> {
            for (int i = 1; i < Membership.MAX_REPLICAS; i++) {
                cluster.change(new MembershipChange.AddReplica("x" + i));
            }
            CompletableFuture<Void> asked = cluster.ask(new MembershipChange.AddReplica("x"));

            assertThat(cluster.succeeds(asked)).isFalse();
            assertThat(asked.exceptionNow()).hasMessageContaining("maximum of 32");
        });
    }

    @Test
    void manyMembersForgetOneThatHasVanished(@TempDir Path directory) {
        withReplica(directory, cluster -> {
            for (String name : SimulatedCluster.REPLICAS.subList(1, 8)) {
                cluster.start(name);
                cluster.put(name, "first", name);
                cluster.loop.run(Duration.ofMillis(330));
            }
            cluster.loop.run(Duration.ofSeconds(30));
            cluster.network.partition(List.of("r1"));
            cluster.kill("r1");
            cluster.loop.run(Duration.ofSeconds(8));

            for (int second = 0; second < 20; second++) {
                cluster.loop.run(Duration.ofSeconds(1));
                assertThat(cluster.running()).noneMatch(name -> at(cluster, name).members().stream()
                        .anyMatch(member -> member.id().equals("r1") && member.reachable()));
            }
        });
    }

    @Test
    void rejectsTheDataAndTheNameOfAVoter(@TempDir Path directory) {
        SimulatedCluster.run(directory, 1, cluster -> {
            cluster.agreeOnNewestVersion();
            cluster.kill("m3");
            RaftConfig config = cluster.configOf("m3", VOTERS, false).asReplica();
            assertThatThrownBy(() -> cluster.start("m3", config)).hasMessageContaining("has the data of a voter");

            cluster.erase("m3");
            cluster.start("m3", config);
            assertThatThrownBy(() -> cluster.loop.run(Duration.ofSeconds(10))).hasMessageContaining("lists as a voter");
            assertThat(cluster.member("m3").raft().hasData()).isFalse();
        });
    }
}
