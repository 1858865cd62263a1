package dev.roster.server.store.raft.engine;

import static dev.roster.server.store.raft.engine.SimulatedCluster.FOUNDERS;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.raft.simulation.Simulated;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members that run but do not work: their disk hangs or is slow, or their connections work in one direction only. */
@Simulated
class PartialFailuresTest {

    @Test
    void aLeaderWhoseDiskHangsFindsItselfStalled(@TempDir Path directory) {
        SimulatedCluster.run(directory, 1, cluster -> {
            String leader = cluster.leader();
            String follower = cluster.followers().getFirst();
            cluster.member(leader).process().syncTakes(ofSeconds(60));
            cluster.put(follower, "key", "new");

            cluster.await("the stall", ofSeconds(12), () -> isStalled(cluster, leader));
            assertThat(cluster.member(leader).replicator().blockedFor()).isGreaterThanOrEqualTo(ofSeconds(10));

            cluster.member(leader).process().syncTakes(ofMillis(1));
            cluster.await("the recovery", ofSeconds(70),
                    () -> !isStalled(cluster, leader) && "new".equals(cluster.get(leader, "key")));
        });
    }

    @Test
    void aPauseOfTheProcessIsNoStall(@TempDir Path directory) {
        List<String> trace = SimulatedCluster.run(directory, 1, cluster -> {
            FOUNDERS.forEach(member -> cluster.member(member).process().pause(ofSeconds(30)));
            cluster.loop.run(ofSeconds(45));
        });

        assertThat(trace).noneMatch(line -> line.contains("is stalled") || line.contains("steps down"));
    }

    @Test
    void aLeaderThatNobodyCanCallStepsDownAndExpiresNothing(@TempDir Path directory) {
        SimulatedCluster.run(directory, 1, cluster -> {
            String leader = cluster.leader();
            String follower = cluster.followers().getFirst();
            LeaseId lease = keepAliveThrough(cluster, follower);

            cluster.network.lose(message -> message.to().equals(leader) && !message.isResponse());
            cluster.await("another leader", ofSeconds(10),
                    () -> cluster.currentLeader().filter(next -> !next.equals(leader)).isPresent());
            cluster.put(follower, "key", "new");
            cluster.loop.run(ofSeconds(60));

            assertThat(cluster.leader()).isNotEqualTo(leader);
            assertThat(cluster.member(leader).replicator().leader()).isEmpty();
            assertThat(cluster.member(follower).replicator().stateMachine().findLease(lease)).isPresent();
        });
    }

    @Test
    void itLeadsOnWhenTheOthersCouldElectNobody(@TempDir Path directory) {
        SimulatedCluster.run(directory, 1, cluster -> {
            String leader = cluster.leader();
            String follower = cluster.followers().getFirst();
            LeaseId lease = keepAliveThrough(cluster, follower);
            long term = cluster.member(leader).raft().getTerm();
            cluster.kill(cluster.followers().getLast());
            cluster.loop.run(ofSeconds(15));

            cluster.network.lose(message -> message.to().equals(leader) && !message.isResponse());
            cluster.loop.run(ofSeconds(30));

            cluster.put(leader, "key", "new");
            assertThat(cluster.member(leader).raft().getTerm()).isEqualTo(term);
            assertThat(isStalled(cluster, follower)).isTrue();
            assertThat(cluster.member(leader).replicator().stateMachine().findLease(lease)).isPresent();
        });
    }

    @Test
    void slowDisksElectALeader(@TempDir Path directory) {
        for (int millis : List.of(200, 500, 800)) {
            for (int seed = 1; seed <= 3; seed++) {
                SimulatedCluster.run(directory, seed, cluster -> {
                    FOUNDERS.forEach(member -> cluster.member(member).process().syncTakes(ofMillis(millis)));
                    cluster.put(cluster.followers().getFirst(), "key", "before");
                    cluster.kill(cluster.leader());
                    long began = cluster.loop.nanoTime();

                    cluster.put(cluster.running().getFirst(), "key", "after");
                    System.out.printf("syncs of %d ms: first write %d ms after the leader's death%n", millis,
                            (cluster.loop.nanoTime() - began) / 1_000_000);
                });
            }
        }
    }

    @Test
    void aLeaderHandsOverIfOnlyItsOwnDiskIsSlow(@TempDir Path directory) {
        SimulatedCluster.run(directory, 1, cluster -> {
            String leader = cluster.leader();
            FOUNDERS.forEach(member -> cluster.member(member).process().syncTakes(ofMillis(300)));
            write(cluster, leader, 20);
            assertThat(cluster.leader()).isEqualTo(leader);

            cluster.followers().forEach(member -> cluster.member(member).process().syncTakes(ofMillis(1)));
            cluster.member(leader).process().syncTakes(ofMillis(700));
            write(cluster, leader, 45);
            assertThat(cluster.leader()).isNotEqualTo(leader);
        });
    }

    @Test
    void theSlowestFounderVotesWhenTheFirstLeaderDies(@TempDir Path directory) {
        SimulatedCluster.run(directory, 1, cluster -> {
            FOUNDERS.forEach(cluster::kill);
            FOUNDERS.forEach(cluster::erase);
            cluster.forgetHistory();
            Runnable slow = cluster.network.lose(message -> message.from().equals("m3") && !message.isResponse());
            FOUNDERS.forEach(member -> cluster.start(member, cluster.configOf(member, FOUNDERS, false)));
            String leader = cluster.leader();
            cluster.put(leader, "key", "before");

            cluster.kill(leader);
            slow.run();

            cluster.put("m3", "other key", "after");
            assertThat(cluster.get("m3", "key")).isEqualTo("before");
        });
    }

    private static void write(SimulatedCluster cluster, String member, int times) {
        for (int i = 0; i < times; i++) {
            cluster.put(member, "key", "value " + i);
        }
    }

    /** Grants a lease of 5 s, and sends three keep-alives in each TTL, as a client without failover does. */
    private static LeaseId keepAliveThrough(SimulatedCluster cluster, String member) {
        LeaseId lease = new LeaseId(7);
        cluster.loop.run(ofSeconds(3));
        assertThat(cluster.succeeds(cluster.member(member).replicator().propose(new GrantLease(lease, ofSeconds(5)))))
                .isTrue();
        keepAlive(cluster, member, lease);
        return lease;
    }

    private static void keepAlive(SimulatedCluster cluster, String member, LeaseId lease) {
        var _ = cluster.member(member).replicator().keepAlive(List.of(lease));
        cluster.loop.after(ofSeconds(5).dividedBy(3), () -> keepAlive(cluster, member, lease));
    }

    private static boolean isStalled(SimulatedCluster cluster, String member) {
        return cluster.member(member).replicator().members().stream()
                .anyMatch(one -> one.id().equals(member) && one.stalled());
    }
}
