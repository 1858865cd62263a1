package dev.roster.server.store.raft.engine;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.store.Command;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.ImageFile;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.raft.MemberStartException;
import dev.roster.server.store.raft.MemberStatus;
import dev.roster.server.store.raft.MembershipChange;
import dev.roster.server.store.raft.compaction.SnapshotRetention;
import dev.roster.server.store.raft.disk.DiskWatch;
import dev.roster.server.store.raft.simulation.Simulated;
import dev.roster.server.store.raft.simulation.SimulatedDisk;
import dev.roster.server.store.raft.simulation.SimulatedDisk.Kind;
import dev.roster.server.store.raft.snapshot.PartialSnapshot;
import dev.roster.server.store.raft.snapshot.SnapshotManifest;
import dev.roster.server.store.raft.snapshot.SnapshotMessages;
import dev.roster.server.store.raft.snapshot.SnapshotMessages.PieceRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member that is behind the log pulls a state file, under faults of processes, disks and the network. */
@Simulated
class SnapshotPullTest {

    private SimulatedCluster cluster;
    private String leader;
    private String other;
    private String behind;
    private final List<PieceRequest> requests = new ArrayList<>();
    private final Set<String> sources = new HashSet<>();

    /** Runs a scenario in which one member is down, and the others have snapshots of different entries. */
    private void run(Path directory, Runnable scenario) {
        requests.clear();
        sources.clear();
        SimulatedCluster.run(directory, 1, started -> {
            cluster = started;
            leader = cluster.leader();
            other = cluster.followers().get(0);
            behind = cluster.followers().get(1);
            assertThat(cluster.succeeds(cluster.member(leader).replicator().agreeOn(DataVersion.NEWEST, false)))
                    .isTrue();
            cluster.kill(behind);
            compactBoth();
            cluster.network.observe((message, payload) -> {
                if (message.is("install")) {
                    cluster.fail("the leader pushes a snapshot");
                } else if (message.is("piece") && !message.isResponse()) {
                    requests.add(PieceRequest.decode(payload));
                    sources.add(message.to());
                }
            });
            scenario.run();
        });
    }

    private void compactBoth() {
        for (int i = 0; i < 30; i++) {
            cluster.put(leader, ImageFile.COLD_PREFIX.utf8() + i, "x".repeat(5_000));
        }
        assertThat(snapshot(leader)).isTrue();
        cluster.put(other, "key", "between the snapshots");
        assertThat(snapshot(other)).isTrue();
    }

    private boolean snapshot(String member) {
        return cluster.succeeds(cluster.member(member).replicator().takeSnapshot());
    }

    private void startAndPullSome() {
        cluster.network.delay(message -> message.is("piece") ? ofMillis(400) : Duration.ZERO);
        cluster.start(behind);
        cluster.await("four pieces on disk", () -> requests.size() == 5);
    }

    private void assertCatchesUp() {
        cluster.put(behind, "key", "back");
        cluster.loop.run(ofSeconds(3));
        assertThat(cluster.running().stream().map(name -> cluster.member(name).replicator().stateMachine().view()
                .read(KeyRange.ALL, 10_000).keys()).distinct()).hasSize(1);
        for (String name : cluster.running()) {
            assertThat(files(name)).as("files of %s", name).containsExactly(manifest(name).fileName());
        }
    }

    private SnapshotManifest manifest(String member) {
        return cluster.member(member).raft().snapshots().head().manifest();
    }

    private List<String> files(String member) {
        return List
                .of(cluster.raftDirectory(member).toFile().list((_, name) -> name.matches(".*[.](state|pull|draft)")));
    }

    private long firstIndex(String member) {
        return cluster.member(member).raft().memberLog().firstIndex();
    }

    private void flip(String member, String file, long offset) {
        StateFilesTest.flip(cluster.raftDirectory(member).resolve(file), offset);
    }

    @Test
    void anEmptyMemberPullsEachPieceOnceFromAFollower(@TempDir Path directory) {
        run(directory, () -> {
            cluster.erase(behind);
            cluster.start(behind);

            assertCatchesUp();
            assertThat(sources).containsExactly(other);
            assertThat(requests).hasSize(manifest(other).pieces()).hasSizeGreaterThan(8);
        });
    }

    @Test
    void resumesAfterARestartAndFetchesOnlyTheDamagedPieceAgain(@TempDir Path directory) {
        run(directory, () -> {
            startAndPullSome();
            cluster.kill(behind);
            SnapshotManifest begun = manifest(other);
            flip(behind, begun.fileName(), begun.offsetOf(1));
            compactBoth();
            cluster.loop.run(ofSeconds(5));
            requests.clear();
            cluster.start(behind);

            assertCatchesUp();
            assertThat(requests).extracting(PieceRequest::file).containsOnly(begun.fileName());
            assertThat(requests).extracting(PieceRequest::piece).startsWith(1, 4, 5).doesNotHaveDuplicates();
        });
    }

    @Test
    void aRunningMemberIsNotReadyWhileItPulls(@TempDir Path directory) {
        run(directory, () -> {
            cluster.start(behind);
            assertCatchesUp();
            Runnable heal = cluster.network.reset(message -> message.concerns(behind));
            compactBoth();
            requests.clear();
            heal.run();
            cluster.await("a pull", () -> !requests.isEmpty());

            assertThat(cluster.member(behind).replicator().hasCaughtUp()).isFalse();
            cluster.await("readiness without a write", cluster.member(behind).replicator()::hasCaughtUp);
        });
    }

    /** With four voters, a restarted leader learns its commit index only after the transfer. */
    @Test
    void catchesUpThoughTheSourceIsAheadOfWhatTheLeaderKnowsAsCommitted(@TempDir Path directory) {
        for (boolean afterTheLastList : List.of(true, false)) {
            run(directory, () -> {
                cluster.addLearner("m4");
                cluster.change(new MembershipChange.Promote("m4"));
                if (afterTheLastList) {
                    compactBoth();
                }
                cluster.put(other, "key", "later");
                assertThat(snapshot(other)).isTrue();
                cluster.loop.run(ofSeconds(1));
                cluster.running().forEach(cluster::kill);
                cluster.network
                        .reset(message -> message.is("poll") && !message.isResponse() && message.from().equals(other));
                SimulatedCluster.FOUNDERS.forEach(cluster::start);

                assertCatchesUp();
            });
        }
    }

    @Test
    void startsOverIfTheHeadOfTheDownloadIsDamaged(@TempDir Path directory) {
        run(directory, () -> {
            startAndPullSome();
            cluster.kill(behind);
            flip(behind, PartialSnapshot.HEAD_FILE, 100);
            cluster.start(behind);

            assertCatchesUp();
        });
    }

    @Test
    void continuesWhenTheLeaderIsKilled(@TempDir Path directory) {
        run(directory, () -> {
            startAndPullSome();
            cluster.kill(leader);

            assertCatchesUp();
            assertThat(requests).hasSize(manifest(other).pieces());
        });
    }

    /** The leader then has no majority until the transfer ends, which takes many election timeouts. */
    @Test
    void turnsToTheLeaderWhenTheSourceIsKilled(@TempDir Path directory) {
        run(directory, () -> {
            long term = cluster.member(leader).raft().getTerm();
            startAndPullSome();
            cluster.kill(other);
            cluster.checkRegularly(
                    () -> assertThat(cluster.member(leader).replicator().members()).noneMatch(MemberStatus::stalled));

            assertCatchesUp();
            assertThat(manifest(behind)).isEqualTo(manifest(leader));
            assertThat(cluster.member(leader).raft().getTerm()).isEqualTo(term);
        });
    }

    @Test
    void finishesWhileTheOthersWriteAndTakeNewerSnapshots(@TempDir Path directory) {
        run(directory, () -> {
            startAndPullSome();
            SnapshotManifest begun = manifest(other);
            for (int i = 0; i < 3; i++) {
                compactBoth();
                cluster.loop.run(ofMillis(700));
            }
            assertThat(cluster.member(behind).raft().snapshots().head()).isNull();

            assertCatchesUp();
            assertThat(requests).hasSize(begun.pieces());
            assertThat(firstIndex(leader)).as("the log after the hold has ended").isGreaterThan(begun.index());
        });
    }

    @Test
    void aHoldEndsWhenItKeepsTooMuchLog(@TempDir Path directory) {
        assertHoldEnds(directory, () -> {
            for (int i = 0; i < 150; i++) {
                // It fills the log, but not the state.
                cluster.put(leader, "key", "x".repeat(5_000));
            }
            AtomixReplicator at = cluster.member(leader).replicator();
            assertThat(cluster.succeeds(at.propose(new Command.Compact(at.stateMachine().view().revision())))).isTrue();
            assertThat(snapshot(leader)).isTrue();
        });
    }

    @Test
    void aHoldEndsWhenTheDiskIsShort(@TempDir Path directory) {
        assertHoldEnds(directory, () -> cluster.member(leader).process().disk().leave(DiskWatch.ENOUGH_BYTES));
    }

    @Test
    void aHoldEndsWhenItIsNotRenewed(@TempDir Path directory) {
        assertHoldEnds(directory, () -> cluster.loop.run(SnapshotRetention.HOLD_TIME));
    }

    private void assertHoldEnds(Path directory, Runnable cause) {
        run(directory, () -> {
            startAndPullSome();
            cluster.kill(behind);
            long held = manifest(other).index();
            compactBoth();
            cluster.loop.run(ofSeconds(2));
            assertThat(firstIndex(leader)).isLessThanOrEqualTo(held);

            cause.run();
            cluster.loop.run(ofSeconds(3));

            assertThat(firstIndex(leader)).isGreaterThan(held + 1);
            cluster.network.heal();
            cluster.start(behind);
            assertCatchesUp();
        });
    }

    @Test
    void sourcesReplaceTheirDamagedFiles(@TempDir Path directory) {
        run(directory, () -> {
            for (String source : List.of(leader, other)) {
                flip(source, manifest(source).fileName(), manifest(source).length() - 1);
            }
            cluster.start(behind);

            assertCatchesUp();
            assertThat(cluster.loop.trace()).anyMatch(line -> line.contains("so a new one is written"));
        });
    }

    @Test
    void acknowledgesNothingWhileItsDiskIsFullOrFails(@TempDir Path directory) {
        run(directory, () -> {
            startAndPullSome();
            cluster.network.heal();
            var disk = cluster.member(behind).process().disk();
            AtomicInteger operations = new AtomicInteger();
            disk.leave(1 << 20);
            cluster.loop.run(ofSeconds(5));
            assertThat(requests).hasSize(5);
            disk.leave(1L << 40);
            // Opening syncs once, and each piece is a write and a sync. So first a write fails, and then a sync.
            disk.failIf(operation -> storesState(operation) && Set.of(2, 5).contains(operations.incrementAndGet()));
            cluster.await("both failures", () -> operations.get() == 5);
            cluster.loop.run(ofSeconds(1));
            assertThat(cluster.member(behind).raft().snapshots().head()).isNull();

            assertCatchesUp();
            assertThat(requests).extracting(PieceRequest::piece).startsWith(0, 1, 2, 3, 4, 4, 4, 4, 5);
        });
    }

    @Test
    void aFailedSnapshotLeavesTheLastOneInUse(@TempDir Path directory) {
        run(directory, () -> {
            SnapshotManifest before = manifest(other);
            cluster.put(other, "key", "later");
            AtomicInteger operations = new AtomicInteger();
            cluster.member(other).process().disk()
                    .failIf(operation -> storesState(operation) && operations.incrementAndGet() == 8);

            assertThat(snapshot(other)).isFalse();

            cluster.start(behind);
            assertCatchesUp();
            assertThat(manifest(behind)).isEqualTo(before);
        });
    }

    /** Each start verifies the snapshot, and each kill loses the unsynced bytes of state files. */
    @Test
    void survivesAPowerLossAfterEachStep(@TempDir Path directory) {
        run(directory, () -> {
            int kills = 0;
            boolean installed = false;
            while (!installed) {
                cluster.start(behind);
                List<Long> before = sizes();
                cluster.await("a change on disk", () -> !sizes().equals(before));
                installed = cluster.member(behind).raft().snapshots().head() != null;
                cluster.kill(behind);
                assertThat(++kills).isLessThan(30);
                // The leader's request to the killed process has to time out.
                cluster.loop.run(SnapshotMessages.TIMEOUT);
            }
            cluster.start(behind);

            assertCatchesUp();
            assertThat(kills).isGreaterThan(manifest(behind).pieces());
        });
    }

    private List<Long> sizes() {
        return Stream
                .of(manifest(other).fileName(), "roster-" + manifest(other).index() + ".snapshot",
                        PartialSnapshot.HEAD_FILE)
                .map(name -> cluster.raftDirectory(behind).resolve(name).toFile().length()).toList();
    }

    @Test
    void refusesToStartWithADamagedOrMissingStateFile(@TempDir Path directory) {
        run(directory, () -> {
            SnapshotManifest manifest = manifest(other);
            cluster.kill(other);
            flip(other, manifest.fileName(), manifest.length() / 2);
            assertThatThrownBy(() -> cluster.start(other)).isInstanceOf(MemberStartException.class)
                    .hasMessageContaining(manifest.fileName() + " does not match its checksum");

            assertThat(cluster.raftDirectory(other).resolve(manifest.fileName()).toFile().delete()).isTrue();
            assertThatThrownBy(() -> cluster.start(other)).hasMessageContaining(manifest.fileName() + " is missing");
        });
    }

    private static boolean storesState(SimulatedDisk.Operation operation) {
        return operation.concerns(".state") && (operation.kind() == Kind.WRITE || operation.kind() == Kind.SYNC);
    }
}
