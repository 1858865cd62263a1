package dev.roster.server.store.raft.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.store.KeyRange;
import dev.roster.server.store.raft.MembershipChange;
import dev.roster.server.store.raft.simulation.Simulated;
import dev.roster.server.store.raft.simulation.SimulatedDisk;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Fails the file operations of a procedure one at a time, each in a cluster of its own. The member ends up correct, or stops
 * with the cause and is correct after its next start. This class tries a sample, and {@link DiskErrorSweepIT} every one.
 */
@Simulated
class DiskErrorSweepTest {

    /** Longer than the retry delay of a snapshot. */
    private static final Duration RECOVERY = Duration.ofSeconds(45);

    private interface Procedure {

        /** Makes a member work on a disk with these faults. */
        void run(SimulatedCluster cluster, String member, Consumer<SimulatedDisk> faults);
    }

    /** Returns the distance between the operations that fail. */
    int step() {
        return Integer.getInteger("roster.sweep.step", 41);
    }

    @Test
    void start(@TempDir Path directory) {
        sweep("start and restore", step(), directory, (cluster, member, faults) -> {
            cluster.compactLeadersLog();
            assertThat(cluster.succeeds(cluster.member(member).replicator().takeSnapshot())).isTrue();
            cluster.put(member, "after the snapshot", "1");
            cluster.kill(member);
            cluster.startOn(member, faults);
        });
    }

    @Test
    void snapshot(@TempDir Path directory) {
        sweep("snapshot and compaction", step(), directory, (cluster, member, faults) -> {
            assertThat(cluster.succeeds(cluster.member(member).replicator().takeSnapshot())).isTrue();
            cluster.compactLeadersLog();
            cluster.loop.run(Duration.ofMillis(100));
            faults.accept(cluster.member(member).process().disk());
            var _ = cluster.member(member).replicator().takeSnapshot();
        });
    }

    @Test
    void pull(@TempDir Path directory) {
        sweep("transfer and restore", step(), directory, (cluster, member, faults) -> {
            Runnable heal = cluster.network.partition(List.of(member));
            cluster.compactLeadersLog();
            faults.accept(cluster.member(member).process().disk());
            heal.run();
        });
    }

    @Test
    void membershipChange(@TempDir Path directory) {
        for (boolean leads : List.of(false, true)) {
            sweep("membership change on a " + (leads ? "leader" : "follower"), 1, directory,
                    (cluster, member, faults) -> {
                        cluster.change(new MembershipChange.AddLearner("m4"));
                        if (leads) {
                            cluster.change(new MembershipChange.TransferLeadership(member));
                        }
                        cluster.loop.run(Duration.ofSeconds(1));
                        faults.accept(cluster.member(member).process().disk());
                        var _ = cluster.ask(new MembershipChange.Remove("m4"));
                    });
        }
    }

    private void sweep(String name, int step, Path directory, Procedure procedure) {
        List<String> failures = new ArrayList<>();
        for (boolean stateFiles : List.of(true, false)) {
            List<String> operations = new ArrayList<>();
            run(directory, stateFiles, procedure, -1, operations);
            int points = 0;
            int stops = 0;
            for (int point = step / 2; point < operations.size(); point += step) {
                points++;
                try {
                    stops += run(directory, stateFiles, procedure, point, new ArrayList<>()) ? 1 : 0;
                } catch (AssertionError e) {
                    failures.add("%s, operation %d, %s: %s".formatted(stateFiles ? "state files" : "old snapshots",
                            point, operations.get(point), e.getMessage()));
                }
            }
            assertThat(points).isPositive();
            System.out.printf("%s, %s state files: failed %d of %d operations; the member stopped for %d%n", name,
                    stateFiles ? "with" : "without", points, operations.size(), stops);
        }
        assertThat(failures).isEmpty();
    }

    /** Returns whether the member has stopped. */
    private static boolean run(Path directory, boolean stateFiles, Procedure procedure, int point, List<String> seen) {
        List<String> trace = SimulatedCluster.run(directory, 1, cluster -> {
            if (stateFiles) {
                cluster.agreeOnNewestVersion();
            }
            String member = cluster.followers().getFirst();
            String other = cluster.leader();
            procedure.run(cluster, member, disk -> disk.failIf(operation -> {
                seen.add(operation.toString());
                return seen.size() - 1 == point;
            }));
            cluster.loop.run(Duration.ofSeconds(1));
            cluster.put(other, "last", "1");
            awaitSameState(cluster, member, "1");
            if (point >= 0 && seen.get(point).matches("WRITE roster.conf|DELETE roster-\\d+.log")) {
                // Atomix could not read that file again, and would fail much later.
                assertThat(cluster.isRunning(member)).as("runs on").isFalse();
            }
            cluster.stoppedByDisk(member).ifPresent(why -> assertThat(Throwables.getStackTrace(why)
                    + cluster.loop.trace().stream().filter(line -> line.contains(" ERROR ")).toList())
                    .contains(SimulatedDisk.ERROR));
            // What it has stored must be right too.
            if (cluster.isRunning(member)) {
                cluster.kill(member);
            }
            cluster.start(member);
            cluster.put(cluster.leader(), "last", "2");
            awaitSameState(cluster, member, "2");
        });
        return trace.stream().anyMatch(line -> line.contains(" stops: "));
    }

    private static void awaitSameState(SimulatedCluster cluster, String member, String last) {
        cluster.await(member + " to catch up or stop", RECOVERY, () -> !cluster.isRunning(member)
                || (last.equals(cluster.get(member, "last")) && cluster.member(member).replicator().hasCaughtUp()));
        if (cluster.isRunning(member)) {
            assertThat(keys(cluster, member)).isEqualTo(keys(cluster, cluster.leader()));
        }
    }

    private static Object keys(SimulatedCluster cluster, String member) {
        return cluster.member(member).replicator().stateMachine().view().read(KeyRange.ALL, 10_000).keys();
    }
}
