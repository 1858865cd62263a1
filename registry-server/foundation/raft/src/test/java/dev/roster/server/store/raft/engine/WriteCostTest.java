package dev.roster.server.store.raft.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.store.raft.consensus.CommitNotices;
import dev.roster.server.store.raft.simulation.Simulated;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Bounds the log entries, messages and syncs of writes on three members. Times are virtual. */
@Simulated
class WriteCostTest {
    private final List<String> messages = new ArrayList<>();

    @Test
    void aWriteAtAFollowerTakesOneEntryOneSyncOnEachMemberAndSevenMessages(@TempDir Path directory) {
        SimulatedCluster.run(directory, 1, cluster -> {
            settle(cluster);
            long entries = entries(cluster);
            long syncs = syncs(cluster);

            cluster.put(cluster.followers().getFirst(), "key", "value");
            cluster.loop.run(Duration.ofMillis(1));

            assertThat(SimulatedCluster.FOUNDERS).allMatch(member -> "value".equals(cluster.get(member, "key")));
            cluster.loop.run(Duration.ofMillis(20));
            assertThat(entries(cluster) - entries).isEqualTo(1);
            assertThat(syncs(cluster) - syncs).isEqualTo(3);
            assertThat(messages).containsExactlyInAnyOrder("log/propose", "roster-append", "roster-append",
                    "roster-append response", "roster-append response", "log/committed", "log/committed");
        });
    }

    @Test
    void theLeaderAndTheFollowersSyncInParallel(@TempDir Path directory) {
        SimulatedCluster.run(directory, 1, cluster -> {
            settle(cluster);
            cluster.running().forEach(member -> cluster.member(member).process().syncTakes(Duration.ofMillis(100)));
            long began = cluster.loop.nanoTime();

            cluster.put(cluster.followers().getFirst(), "key", "value");

            assertThat(Duration.ofNanos(cluster.loop.nanoTime() - began).toMillis()).isBetween(100L, 110L);
        });
    }

    @Test
    void concurrentWritesAtAllMembersShareRounds(@TempDir Path directory) {
        SimulatedCluster.run(directory, 1, cluster -> {
            settle(cluster);
            long syncs = syncs(cluster);

            assertThat(cluster.succeeds(CompletableFuture.allOf(IntStream.range(0, 6)
                    .mapToObj(i -> cluster.propose(SimulatedCluster.FOUNDERS.get(i % 3), "key" + i, "value"))
                    .toArray(CompletableFuture<?>[]::new)))).isTrue();

            assertThat(syncs(cluster) - syncs).as("syncs of two rounds").isEqualTo(6);
            assertThat(messages).filteredOn("roster-append"::equals).hasSize(4);
        });
    }

    @Test
    void everyMemberLearnsOfTheLastWriteOfABurstBeforeTheNextHeartbeat(@TempDir Path directory) {
        SimulatedCluster.run(directory, 1, cluster -> {
            settle(cluster);
            cluster.running().forEach(member -> cluster.member(member).process().syncTakes(Duration.ZERO));

            for (int writes = 2; writes < 10; writes++) {
                String key = "key" + writes;
                for (int left = writes; left >= 0; left--) {
                    cluster.put(cluster.leader(), key, "" + left);
                }
                cluster.loop.run(CommitNotices.DELAY.plusMillis(1));

                assertThat(cluster.followers()).allMatch(member -> "0".equals(cluster.get(member, key)));
            }
        });
    }

    @Test
    void anIdleLeaderSendsEachFollowerOneHeartbeatInAnInterval(@TempDir Path directory) {
        SimulatedCluster.run(directory, 1, cluster -> {
            settle(cluster);

            cluster.loop.run(cluster.member(cluster.leader()).raft().getHeartbeatInterval().multipliedBy(5));

            assertThat(messages).filteredOn("roster-append"::equals).hasSize(10);
        });
    }

    @Test
    void sessionsForgetTheResultsOfAppliedBatches(@TempDir Path directory) {
        SimulatedCluster.run(directory, 1, cluster -> {
            cluster.loop.run(Duration.ofMinutes(1));

            assertThat(cluster.member(cluster.leader()).raft().getSessions().getSessions()).hasSize(3)
                    .allMatch(session -> session.getCommandSequence() > 0 && session.getResult(1) == null);
        });
    }

    /** Runs until just after a heartbeat, and records the messages of the log from then on. */
    private void settle(SimulatedCluster cluster) {
        cluster.loop.run(Duration.ofSeconds(5));
        cluster.network.observe((message, _) -> {
            String subject = message.subject().substring(message.subject().indexOf('/') + 1);
            if (subject.startsWith("log/") || subject.startsWith("roster-")) {
                messages.add(subject + (message.isResponse() ? " response" : ""));
            }
        });
        cluster.await("a heartbeat", () -> messages.contains("roster-append"));
        cluster.loop.run(Duration.ofMillis(10));
        messages.clear();
    }

    private static long entries(SimulatedCluster cluster) {
        return cluster.member(cluster.leader()).raft().memberLog().lastIndex();
    }

    private static long syncs(SimulatedCluster cluster) {
        return cluster.running().stream().mapToLong(member -> cluster.member(member).process().syncs()).sum();
    }
}
