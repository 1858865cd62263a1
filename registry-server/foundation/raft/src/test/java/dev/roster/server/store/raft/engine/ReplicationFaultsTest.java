package dev.roster.server.store.raft.engine;

import static dev.roster.server.store.raft.engine.SimulatedCluster.FOUNDERS;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.store.raft.MemberStatus;
import dev.roster.server.store.raft.MembershipChange.TransferLeadership;
import dev.roster.server.store.raft.consensus.DurableRaftContext;
import dev.roster.server.store.raft.health.StallWatch;
import dev.roster.server.store.raft.simulation.Simulated;
import dev.roster.server.store.raft.simulation.SimulatedNetwork.Message;
import io.atomix.protocols.raft.protocol.AppendRequest;
import io.atomix.protocols.raft.protocol.InstallRequest;
import io.atomix.protocols.raft.storage.log.entry.InitializeEntry;
import io.atomix.utils.serializer.Serializer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Entries and snapshots reach every member, whatever is lost or late. */
@Simulated
class ReplicationFaultsTest {

    private static final long SEED = 1;
    private static final Serializer SERIALIZER = Serializer.using(RaftNode.PROTOCOL);

    @Test
    void aFollowerThatWasPausedWhileLeadershipMovedAwayAndBackCatchesUp(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            String leader = cluster.leader();
            String other = cluster.followers().get(0);
            String paused = cluster.followers().get(1);
            cluster.member(paused).process().pause(ofSeconds(8));
            cluster.put(leader, "key", "before");

            cluster.change(new TransferLeadership(other));
            cluster.put(other, "key", "away");
            cluster.change(new TransferLeadership(leader));
            cluster.loop.run(ofSeconds(8));
            cluster.put(leader, "key", "back");

            cluster.await("the write at " + paused, ofSeconds(5), () -> "back".equals(cluster.get(paused, "key")));
        });
    }

    @Test
    void twoRestartedMembersCommitThoughTheFirstResponseIsLost(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            cluster.loop.run(ofSeconds(1));
            FOUNDERS.forEach(cluster::kill);
            AtomicBoolean lost = new AtomicBoolean();
            // Reported at once, as a connection that is reset would be: a silent loss leads to an election.
            cluster.network.reset(message -> message.isResponse() && hasEntries(message) && !lost.getAndSet(true));

            cluster.start("m1");
            cluster.start("m2");

            cluster.put("m1", "key", "after the restart");
            assertThat(lost).isTrue();
        });
    }

    @Test
    void aLearnerThatWasDownForLongCatchesUpAtOnce(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            cluster.addLearner("m4");
            cluster.kill("m4");
            cluster.loop.run(ofSeconds(30));
            cluster.put(cluster.leader(), "key", "missed");

            cluster.start("m4");

            cluster.await("the write at m4", ofSeconds(2), () -> "missed".equals(cluster.get("m4", "key")));
        });
    }

    @Test
    void aMemberThatIsDownIsUnreachableAndNotStalled(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            String absent = cluster.followers().get(0);
            cluster.kill(absent);
            cluster.put(cluster.leader(), "key", "missed");

            cluster.loop.run(StallWatch.STALLED_AFTER.multipliedBy(2));

            assertThat(cluster.member(cluster.leader()).replicator().members()).noneMatch(MemberStatus::stalled);
        });
    }

    @Test
    void aMemberThatCanCatchUpFromTheLogGetsNoSnapshot(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            String leader = cluster.leader();
            String absent = cluster.followers().get(0);
            List<Integer> pieces = notePieces(cluster);
            cluster.kill(absent);
            cluster.put(leader, "key", "one");
            assertThat(cluster.succeeds(cluster.member(leader).replicator().takeSnapshot())).isTrue();
            cluster.put(leader, "key", "two");

            cluster.start(absent);

            cluster.await("the write", () -> "two".equals(cluster.get(absent, "key")));
            assertThat(pieces).isEmpty();
        });
    }

    @Test
    void aSnapshotIsSentOnceAndALostPieceAgain(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            String absent = cluster.followers().get(0);
            cluster.kill(absent);
            cluster.compactLeadersLog();
            cluster.put(cluster.leader(), "key", "missed");
            List<Integer> pieces = notePieces(cluster);
            cluster.network.reset(message -> message.is("install") && !message.isResponse() && pieces.size() == 3);

            cluster.start(absent);

            cluster.await("the write", () -> "missed".equals(cluster.get(absent, "key")));
            assertThat(pieces).startsWith(0, 1, 2, 2, 3).containsOnlyOnce(0);
        });
    }

    @Test
    void aSnapshotIsInstalledThoughNoWriteFollows(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            String behind = cluster.followers().get(0);
            Runnable heal = cluster.network.reset(message -> message.concerns(behind));
            cluster.put(cluster.leader(), "key", "in the snapshot");
            cluster.compactLeadersLog();

            heal.run();

            cluster.await("the write", ofSeconds(2), () -> "in the snapshot".equals(cluster.get(behind, "key")));
        });
    }

    @Test
    void aMemberWhoseDataWasLostWhileTheLogWasCompactedIsTakenBack(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            String absent = cluster.followers().get(0);
            cluster.kill(absent);
            cluster.compactLeadersLog();
            cluster.loop.run(ofSeconds(70));
            cluster.erase(absent);

            cluster.start(absent);

            cluster.put(absent, "key", "back");
        });
    }

    /** The uncommitted entries of the old leader reach past the point at which the new leader's log begins. */
    @Test
    void aSnapshotReplacesEntriesThatWereNeverCommitted(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            String old = cluster.leader();
            List<String> followers = cluster.followers();
            DurableRaftContext deposed = cluster.member(old).raft();
            cluster.network.partition(List.of(old));
            deposed.getThreadContext().execute(() -> IntStream.range(0, 100).forEach(i -> deposed.getLogWriter()
                    .append(new InitializeEntry(deposed.getTerm(), 1))));
            cluster.put(followers.get(0), "key", "new leader");
            cluster.compactLeadersLog();
            DurableRaftContext leader = cluster.member(cluster.leader()).raft();
            assertThat(leader.memberLog().firstIndex()).isLessThan(deposed.memberLog().lastIndex());

            cluster.network.heal();

            cluster.put(old, "key", "back");
            assertThat(deposed.memberLog().firstIndex()).isEqualTo(leader.snapshots().boundary().index() + 1);
        });
    }

    @Test
    void piecesOfAnEarlierLeaderAreDropped(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            String leader = cluster.leader();
            String absent = cluster.followers().get(0);
            cluster.kill(absent);
            cluster.compactLeadersLog();
            cluster.put(leader, "key", "missed");
            DurableRaftContext raft = cluster.member(leader).raft();
            Runnable heal = cluster.network.partition(List.of(absent));
            cluster.start(absent);
            cluster.loop.run(ofMillis(500));
            DurableRaftContext receiver = cluster.member(absent).raft();
            // What is left of an earlier leader's snapshot of the same entry, whose bytes differ.
            receiver.getThreadContext().execute(() -> receiver.getRaftRole().onInstall(InstallRequest.builder()
                    .withTerm(receiver.getTerm()).withLeader(raft.localMemberId())
                    .withIndex(raft.snapshots().boundary().index()).withTimestamp(1).withVersion(1).withOffset(0)
                    .withData(new byte[32 * 1024]).build()));
            cluster.loop.run(ofMillis(10));

            heal.run();

            cluster.await("the write", () -> "missed".equals(cluster.get(absent, "key")));
        });
    }

    private static boolean hasEntries(Message message) {
        return message.is("append") && !SERIALIZER.<AppendRequest>decode(message.request()).entries().isEmpty();
    }

    /** Returns the numbers of the pieces of snapshots that are sent from now on. */
    private static List<Integer> notePieces(SimulatedCluster cluster) {
        List<Integer> pieces = new ArrayList<>();
        cluster.network.lose(message -> {
            if (message.is("install") && !message.isResponse()) {
                pieces.add(SERIALIZER.<InstallRequest>decode(message.request()).chunkOffset());
            }
            return false;
        });
        return pieces;
    }
}
