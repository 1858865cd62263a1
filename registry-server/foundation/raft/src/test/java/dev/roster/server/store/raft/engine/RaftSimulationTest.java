package dev.roster.server.store.raft.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.store.DataVersion;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.raft.MemberStatus;
import dev.roster.server.store.raft.simulation.Simulated;
import io.atomix.protocols.raft.RaftServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real members under {@link RandomFaults}, checked for safety throughout and for the liveness of every member at the end.
 *
 * <p>{@code -Droster.simulation.seed} is the first seed, {@code -Droster.simulation.seeds} how many are run from there on. The
 * default is seeds 1 to 4; {@link RaftSimulationIT} runs more. Even seeds have two read replicas;
 * {@code -Droster.simulation.replicas} sets their number for all seeds.
 */
@Simulated
class RaftSimulationTest {

    private static final int FAULTS = 36;

    private long acknowledged;
    private long slowestRecovery;

    int defaultSeeds() {
        return 4;
    }

    private static long firstSeed() {
        return Long.getLong("roster.simulation.seed", 1);
    }

    @Test
    void staysSafeAndEveryMemberRecovers(@TempDir Path directory) {
        long first = firstSeed();
        int seeds = Integer.getInteger("roster.simulation.seeds", defaultSeeds());
        List<String> failures = new ArrayList<>();
        for (long seed = first; seed < first + seeds; seed++) {
            try {
                run(directory, seed);
            } catch (AssertionError e) {
                e.printStackTrace(System.out);
                failures.add(e.getMessage());
                if (failures.size() >= Integer.getInteger("roster.simulation.failures", 1)) {
                    break;
                }
            }
        }
        System.out.printf(
                "roster.simulation.seed=%d, %d seeds: %d failed, %d writes acknowledged, slowest recovery %d ms%n",
                first, seeds, failures.size(), acknowledged, slowestRecovery / 1_000_000);
        assertThat(failures).isEmpty();
        assertThat(acknowledged).isPositive();
    }

    @Test
    void replaysASeedExactly(@TempDir Path directory) {
        long seed = firstSeed();

        List<String> trace = run(directory, seed);

        assertThat(run(directory, seed)).as("seed %d", seed)
                .hasSizeGreaterThan(FAULTS).isEqualTo(trace);
    }

    /** Members that write put their reads into the log, too. Here the members that read are idle. */
    @Test
    void idleMembersReadWithoutTheLogUnlessTheyAreCutOff(@TempDir Path directory) {
        SimulatedCluster.run(directory, firstSeed(), cluster -> {
            // If the last command in the log is a duplicate, which is never applied, the first read appends an entry.
            assertThat(cluster.succeeds(cluster.member(cluster.leader()).replicator().readBarrier())).isTrue();
            cluster.loop.run(Duration.ofSeconds(1));
            for (String name : SimulatedCluster.FOUNDERS) {
                AtomixReplicator member = cluster.member(name).replicator();
                long before = member.lastApplied();
                assertThat(cluster.succeeds(member.readBarrier())).isTrue();
                assertThat(member.lastApplied()).isEqualTo(before);
            }
            String leader = cluster.leader();
            List<String> others = cluster.followers();
            cluster.network.partition(List.of(leader));

            CompletableFuture<Void> stale = cluster.member(leader).replicator().readBarrier();

            cluster.put(others.get(0), "key", "new");
            assertThat(cluster.succeeds(cluster.member(others.get(1)).replicator().readBarrier())).isTrue();
            assertThat(cluster.get(others.get(1), "key")).isEqualTo("new");
            assertThat(cluster.succeeds(stale)).isFalse();
            assertThat(stale.exceptionNow()).isInstanceOf(StoreException.class);
            cluster.network.heal();
            cluster.await("the write at the old leader", () -> "new".equals(cluster.get(leader, "key")));
        });
    }

    private List<String> run(Path directory, long seed) {
        int replicas = Integer.getInteger("roster.simulation.replicas", seed % 2 == 0 ? 2 : 0);
        return SimulatedCluster.run(directory, seed,
                cluster -> bringFaultsAndRecover(cluster, new RandomReplicas(cluster, replicas)));
    }

    private void bringFaultsAndRecover(SimulatedCluster cluster, RandomReplicas replicas) {
        // Snapshots are pushed before data version 6, and pulled from then on. Some runs never get there.
        int finalizedAt = cluster.loop.random().nextInt(-FAULTS / 2, 3 * FAULTS / 2);
        SimulatedClients clients = new SimulatedClients(cluster, ProgressChecks.begin(cluster));
        ElectionChecks.begin(cluster);
        RandomFaults faults = new RandomFaults(cluster, clients);
        for (int i = 0; i < FAULTS; i++) {
            replicas.next();
            faults.next();
            if (i >= finalizedAt) {
                cluster.currentLeader()
                        .ifPresent(leader -> cluster.member(leader).replicator().agreeOn(DataVersion.NEWEST, false));
            }
        }
        faults.end();
        replicas.startAll();

        awaitRecovery(cluster);

        // Or it waits, without taking part, until an admin adds it.
        cluster.await("each process that is no member to join or stop", RandomFaults.RECOVERY,
                () -> cluster.running().stream().allMatch(name -> cluster.invariants.listed().contains(name)
                        || (cluster.member(name).raft().getRole() == RaftServer.Role.INACTIVE
                                && !SimulatedCluster.REPLICAS.contains(name))));
        awaitRecovery(cluster);

        List<String> members = cluster.invariants.listed();
        members.forEach(clients::checkReplica);
        acknowledged += clients.acknowledged();
        assertThat(members.stream()
                .map(name -> cluster.member(name).replicator().stateMachine().view())
                .map(view -> view.read(KeyRange.ALL, 10_000).keys()).distinct())
                .as("different states of the members").hasSize(1);
    }

    /** Every member takes a write and is ready, and all have the same last write and list of members. */
    private void awaitRecovery(SimulatedCluster cluster) {
        long began = cluster.loop.nanoTime();
        Duration limit = RandomFaults.RECOVERY;
        Map<String, CompletableFuture<?>> writes = new HashMap<>();
        List<String> behind;
        do {
            // A change that was under way may still add a member.
            for (String name : cluster.invariants.listed()) {
                if (!cluster.isRunning(name)) {
                    cluster.start(name);
                    writes.remove(name);
                }
                if (!writes.containsKey(name) || writes.get(name).isCompletedExceptionally()) {
                    writes.put(name, cluster.propose(name, "last", name));
                }
            }
            cluster.loop.run(Duration.ofMillis(100));
            behind = cluster.invariants.listed().stream()
                    .filter(name -> !hasRecovered(cluster, name, writes.get(name))).toList();
        } while (!behind.isEmpty() && cluster.loop.nanoTime() - began < limit.toNanos());
        assertThat(behind).as("members that have not recovered %d s after the faults", limit.toSeconds()).isEmpty();
        slowestRecovery = Math.max(slowestRecovery, cluster.loop.nanoTime() - began);
    }

    private static boolean hasRecovered(SimulatedCluster cluster, String name, CompletableFuture<?> write) {
        return write != null && write.isDone() && !write.isCompletedExceptionally() && cluster.isRunning(name)
                && cluster.member(name).replicator().hasCaughtUp() && !cluster.member(name).raft().abstention().isOn()
                && cluster.member(name).replicator().members().stream().map(MemberStatus::id).toList()
                        .equals(cluster.invariants.listed())
                && cluster.running().stream().allMatch(other -> revision(cluster, other) <= revision(cluster, name));
    }

    private static long revision(SimulatedCluster cluster, String name) {
        return cluster.member(name).replicator().stateMachine().view().revision().value();
    }
}
