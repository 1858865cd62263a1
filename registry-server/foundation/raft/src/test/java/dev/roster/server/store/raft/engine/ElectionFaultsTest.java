package dev.roster.server.store.raft.engine;

import static dev.roster.server.store.raft.engine.SimulatedCluster.FOUNDERS;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.store.StoreException;
import dev.roster.server.store.raft.MembershipChange;
import dev.roster.server.store.raft.MembershipChange.TransferLeadership;
import dev.roster.server.store.raft.PrivateField;
import dev.roster.server.store.raft.compaction.Snapshots;
import dev.roster.server.store.raft.consensus.DurableRaftContext;
import dev.roster.server.store.raft.consensus.GuardedProtocol;
import dev.roster.server.store.raft.simulation.Simulated;
import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.protocol.AppendRequest;
import io.atomix.protocols.raft.protocol.RaftServerProtocol;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** There is an election when one is needed, and none otherwise. */
@Simulated
class ElectionFaultsTest {

    private static final long SEED = 1;

    @Test
    void aWriteWithoutALeaderFailsAsNotApplied(@TempDir Path data) {
        SimulatedCluster.run(data, 1, cluster -> {
            String follower = cluster.followers().getFirst();
            cluster.network.partition(List.of(follower));
            cluster.await("no leader", () -> cluster.member(follower).raft().knownLeader() == null);

            var write = cluster.propose(follower, "key", "value");

            assertThat(cluster.succeeds(write)).isFalse();
            assertThat(write.exceptionNow()).isInstanceOf(StoreException.StoreUnavailableException.class);
        });
    }

    @Test
    void aFollowerThatHasNotCaughtUpNoticesThatTheLeaderIsGone(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            String leader = cluster.leader();
            String behind = cluster.followers().get(0);
            // With a snapshot, the follower could catch up in one step.
            RaftNode node = ((MemberEngine) new PrivateField(AtomixReplicator.class, "engine")
                    .get(cluster.member(leader).replicator())).node;
            ((Snapshots) new PrivateField(RaftNode.class, "snapshots").get(node)).close();
            cluster.kill(behind);
            for (int i = 0; i < 30; i++) {
                cluster.put(leader, "key" + i, "x".repeat(5_000));
            }
            cluster.start(behind);
            DurableRaftContext raft = cluster.member(behind).raft();
            cluster.await("the first entries", () -> raft.getCommitIndex() > 0);

            cluster.network.partition(List.of(behind));

            cluster.await("no leader", ofSeconds(3), () -> raft.knownLeader() == null);
            assertThat(raft.hasCaughtUp()).isFalse();
        });
    }

    @Test
    void aFollowerThatHearsTheLeaderDoesNotPollWhateverTheFailureDetectorSays(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            String leader = cluster.leader();
            AtomicInteger polls = new AtomicInteger();
            cluster.network.lose(message -> message.is("poll") && polls.incrementAndGet() < 0);

            // The leader still knows the follower by the responses of the third member.
            String follower = cluster.followers().get(0);
            cluster.network.lose(
                    message -> message.is("membership") && message.concerns(leader) && message.concerns(follower));
            cluster.loop.run(ofSeconds(90));

            assertThat(polls).hasValue(0);
        });
    }

    @Test
    void aMemberThatTheLeaderCannotReachDoesNotDeposeIt(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            cluster.loop.run(ofSeconds(1));
            String leader = cluster.leader();
            String nameless = cluster.followers().get(0);
            long term = cluster.member(leader).raft().getTerm();

            cluster.network.reset(message -> message.to().equals(nameless) && !message.isResponse());
            cluster.loop.run(ofSeconds(10));

            assertThat(cluster.member(cluster.leader()).raft().getTerm()).isEqualTo(term);
        });
    }

    @Test
    void aDeposedLeaderDoesNotHoldOffAnElection(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            DurableRaftContext old = cluster.member(cluster.leader()).raft();
            String follower = cluster.followers().get(0);
            DurableRaftContext raft = cluster.member(follower).raft();
            AppendRequest heartbeat = AppendRequest.builder().withTerm(old.getTerm()).withLeader(old.localMemberId())
                    .withEntries(new ArrayList<>()).withCommitIndex(0).build();
            AtomicInteger polls = new AtomicInteger();
            cluster.network.lose(message -> {
                if (message.is("poll") && message.from().equals(follower)) {
                    polls.incrementAndGet();
                }
                return message.from().equals(follower);
            });
            raft.getThreadContext().execute(() -> raft.setTerm(heartbeat.term() + 1));

            for (int i = 0; i < 15; i++) {
                ((RaftServerProtocol) new PrivateField(GuardedProtocol.class, "wire").get(old.getProtocol()))
                        .append(raft.localMemberId(), heartbeat);
                cluster.loop.run(ofMillis(200));
            }

            assertThat(polls).hasPositiveValue();
        });
    }

    /** An election takes up to two election timeouts, and as long again if the votes are split. */
    @Test
    void writesGoOnAsSoonAsThereIsALeaderAfterANodeHasVanished(@TempDir Path directory) {
        for (int seed = 0; seed < 10; seed++) {
            SimulatedCluster.run(directory, seed, cluster -> {
                cluster.loop.run(ofSeconds(1));
                String leader = cluster.leader();
                List<String> followers = cluster.followers();
                cluster.network.partition(List.of(leader));
                cluster.kill(leader);

                List<? extends CompletableFuture<?>> writes = followers.stream()
                        .map(at -> cluster.propose(at, "key", at)).toList();

                cluster.await("a new leader", ofSeconds(4), () -> cluster.currentLeader().isPresent());
                cluster.loop.run(ofMillis(300));
                assertThat(writes).allMatch(write -> write.isDone() && !write.isCompletedExceptionally());
            });
        }
    }

    @Test
    void aLeaderStepsDownOnlyWhenItsSuccessorHasTheWholeLog(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            String leader = cluster.leader();
            String successor = cluster.followers().get(0);
            cluster.loop.run(ofSeconds(1));
            cluster.network.delay(message -> message.to().equals(successor) && message.is("append")
                    ? ofMillis(100)
                    : Duration.ZERO);
            cluster.put(leader, "key", "not yet at the successor");

            CompletableFuture<Void> transfer = cluster.ask(new TransferLeadership(successor));

            cluster.await("the successor to lead", ofMillis(900), () -> cluster.member(successor).raft().isLeader());
            assertThat(cluster.succeeds(transfer)).isTrue();
        });
    }

    @Test
    void aLeaderStaysAndTakesWritesIfItsSuccessorDoesNotCatchUp(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            String leader = cluster.leader();
            String successor = cluster.followers().get(0);
            long term = cluster.member(leader).raft().getTerm();
            cluster.network
                    .lose(message -> message.concerns(successor) && (message.is("append") || message.is("poll")));
            cluster.put(leader, "key", "never at the successor");

            CompletableFuture<Void> transfer = cluster.ask(new TransferLeadership(successor));
            cluster.loop.run(ofMillis(100));

            assertThat(cluster.succeeds(cluster.propose(leader, "key", "meanwhile"))).isTrue();
            assertThat(cluster.succeeds(transfer)).isFalse();
            assertThat(cluster.member(cluster.leader()).raft().getTerm()).isEqualTo(term);
        });
    }

    @Test
    void aDistantSuccessorCatchesUpThoughWritesKeepComing(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            String leader = cluster.leader();
            String successor = cluster.followers().get(0);
            cluster.loop.run(ofSeconds(1));
            cluster.network.delay(message -> message.to().equals(successor) && message.is("append")
                    ? ofMillis(100)
                    : Duration.ZERO);
            cluster.put(leader, "key", "not yet at the successor");

            cluster.ask(new TransferLeadership(successor));
            for (int i = 0; i < 45; i++) {
                cluster.propose(leader, "key", "meanwhile");
                cluster.loop.run(ofMillis(20));
            }

            assertThat(cluster.currentLeader()).contains(successor);
        });
    }

    @Test
    void aLeaderGivesWayToAFollowerThatPollsInALaterTerm(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            DurableRaftContext leader = cluster.member(cluster.leader()).raft();
            String follower = cluster.followers().get(0);
            DurableRaftContext raft = cluster.member(follower).raft();
            long later = raft.getTerm() + 1;
            cluster.network.lose(message -> message.concerns(follower) && message.is("append"));

            raft.getThreadContext().execute(() -> raft.setTerm(later));

            cluster.await("the later term at the leader", ofSeconds(3), () -> leader.getTerm() >= later);
        });
    }

    @Test
    void aCandidateThatIsCutOffStopsRaisingItsTerm(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            String candidate = cluster.followers().get(0);
            DurableRaftContext raft = cluster.member(candidate).raft();
            long term = raft.getTerm();
            cluster.network.partition(List.of(candidate));

            raft.getThreadContext().execute(() -> raft.transition(RaftServer.Role.CANDIDATE));
            cluster.loop.run(ofSeconds(15));

            assertThat(raft.getTerm()).isEqualTo(term + 3);
            assertThat(raft.getRole()).isEqualTo(RaftServer.Role.FOLLOWER);
        });
    }

    @Test
    void aCandidateAmongTwoVotersPollsAgain(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            String leader = cluster.leader();
            String candidate = cluster.followers().get(0);
            cluster.change(new MembershipChange.Remove(cluster.followers().get(1)));
            cluster.put(candidate, "key", "two voters");
            DurableRaftContext raft = cluster.member(candidate).raft();
            cluster.kill(leader);

            raft.getThreadContext().execute(() -> raft.transition(RaftServer.Role.CANDIDATE));
            cluster.loop.run(ofSeconds(10));
            assertThat(raft.getRole()).isEqualTo(RaftServer.Role.FOLLOWER);

            cluster.start(leader);
            cluster.put(candidate, "key", "both run");
        });
    }

    @Test
    void theTermDoesNotFallBehindTheLogWhenItsFileIsLost(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            String absent = cluster.followers().get(0);
            String successor = cluster.followers().get(1);
            cluster.network.lose(message -> message.concerns(absent) && message.is("vote"));
            cluster.change(new TransferLeadership(successor));
            cluster.put(absent, "key", "in a term in which it has not voted");
            long term = cluster.member(absent).raft().getTerm();
            FOUNDERS.forEach(cluster::kill);
            cluster.loseTermFile(absent);

            cluster.start(absent);

            assertThat(cluster.member(absent).raft().getTerm()).isEqualTo(term);
        });
    }

    @Test
    void theTermDoesNotFallBehindTheSnapshotWhenItsFileIsLost(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            String absent = cluster.followers().get(0);
            String successor = cluster.followers().get(1);
            cluster.kill(absent);
            cluster.change(new TransferLeadership(successor));
            cluster.compactLeadersLog();
            cluster.start(absent);
            DurableRaftContext raft = cluster.member(absent).raft();
            cluster.await("the snapshot", () -> raft.snapshots().boundary().index() > 0);
            assertThat(raft.isLogEmpty()).isTrue();
            long term = raft.snapshots().boundary().term();
            FOUNDERS.forEach(cluster::kill);
            cluster.loseTermFile(absent);

            cluster.start(absent);

            assertThat(cluster.member(absent).raft().getTerm()).isEqualTo(term);
        });
    }
}
