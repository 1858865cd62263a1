package dev.roster.server.store.raft.engine;

import static dev.roster.server.store.raft.engine.SimulatedCluster.FOUNDERS;
import static dev.roster.server.store.raft.engine.SimulatedCluster.NAMES;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.store.raft.MemberStatus;
import dev.roster.server.store.raft.MembershipChange;
import dev.roster.server.store.raft.MembershipChange.AddLearner;
import dev.roster.server.store.raft.MembershipChange.Promote;
import dev.roster.server.store.raft.MembershipChange.Remove;
import dev.roster.server.store.raft.MembershipChange.TransferLeadership;
import dev.roster.server.store.raft.MembershipRefusedException;
import dev.roster.server.store.raft.consensus.DurableRaftContext;
import dev.roster.server.store.raft.simulation.Simulated;
import dev.roster.server.store.raft.transport.PeerStatusRpc;
import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.storage.log.entry.ConfigurationEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes of membership that meet each other, restarts and partitions. */
@Simulated
class MembershipFaultsTest {

    private static final long SEED = 1;

    @Test
    void aPowerFailureLeavesAListExactlyIfItLeavesItsEntry(@TempDir Path directory) {
        for (String failing : List.of("OPEN members.tmp", "SYNC roster-1.log")) {
            for (int seed = 1; seed <= 6; seed++) {
                SimulatedCluster.run(directory, seed, cluster -> {
                    String member = cluster.followers().getFirst();
                    cluster.loop.run(Duration.ofSeconds(1));
                    cluster.member(member).process().disk().failIf(operation -> operation.toString().equals(failing));
                    cluster.change(new MembershipChange.AddLearner("m4"));
                    cluster.await("its end", () -> !cluster.isRunning(member));
                    cluster.network.partition(List.of(member));

                    cluster.start(member);

                    DurableRaftContext raft = cluster.member(member).raft();
                    assertThat(cluster.member(member).replicator().members()).hasSize(
                            raft.getLogWriter().getLastEntry().entry() instanceof ConfigurationEntry ? 4 : 3);
                });
            }
        }
    }

    @Test
    void twoPromotionsAtOnceDoNotSplitTheCluster(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            cluster.addLearner("m4");
            cluster.addLearner("m5");
            String leader = cluster.leader();
            List<String> followers = cluster.followers();
            cluster.network.partition(followers);

            cluster.ask(new Promote("m4"));
            CompletableFuture<Void> second = cluster.ask(new Promote("m5"));

            cluster.put(followers.get(0), "lock", "followers");
            assertThat(cluster.succeeds(cluster.propose(leader, "lock", "old leader"))).isFalse();
            assertThat(cluster.succeeds(second)).isFalse();
            cluster.network.heal();
            cluster.await("one value",
                    () -> NAMES.stream().allMatch(at -> "followers".equals(cluster.get(at, "lock"))));
        });
    }

    @Test
    void theSecondOfTwoRemovalsAtOnceIsRejected(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            cluster.loop.run(ofSeconds(2));
            List<String> followers = cluster.followers();

            CompletableFuture<Void> first = cluster.ask(new Remove(followers.get(0)));
            CompletableFuture<Void> second = cluster.ask(new Remove(followers.get(1)));

            assertThat(cluster.succeeds(first)).isTrue();
            assertThat(cluster.succeeds(second)).isFalse();
            assertThat(second.exceptionNow()).isInstanceOfSatisfying(MembershipRefusedException.class,
                    refusal -> assertThat(refusal.reason()).isEqualTo(MembershipRefusedException.Reason.BUSY));
            assertThat(cluster.invariants.members()).containsExactlyInAnyOrder(cluster.leader(), followers.get(1));
        });
    }

    @Test
    void aLearnerKeepsItsLogOverARestartAndFindsOutThatItWasRemoved(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            cluster.addLearner("m4");
            long last = cluster.member("m4").raft().memberLog().lastIndex();
            cluster.stop("m4");
            cluster.change(new Remove("m4"));

            for (int start = 0; start < 2; start++) {
                cluster.startJoining("m4");
                cluster.loop.run(ofMillis(500));
                assertThat(cluster.member("m4").raft().memberLog().lastIndex()).isGreaterThanOrEqualTo(last);
                cluster.await("m4 to stop", () -> cluster.hasStoppedAsRemoved("m4"));
            }

            assertThat(cluster.invariants.members()).isEqualTo(FOUNDERS);
        });
    }

    @Test
    void aLearnerThatIsRemovedBeforeItHasAnEntryStops(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            cluster.network
                    .lose(message -> message.concerns("m4") && (message.is("append") || message.is("configure")));
            cluster.change(new AddLearner("m4"));
            cluster.start("m4");
            cluster.loop.run(ofSeconds(10));
            assertThat(cluster.isRunning("m4")).isTrue();

            cluster.change(new Remove("m4"));

            cluster.await("m4 to stop", () -> cluster.hasStoppedAsRemoved("m4"));
        });
    }

    @Test
    void aVoterWithoutDataThatIsRemovedWhileItIsDownStops(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            String lost = cluster.followers().get(0);
            cluster.kill(lost);
            cluster.erase(lost);
            cluster.network.lose(message -> message.concerns(lost) && message.is("append"));
            cluster.start(lost);
            cluster.await("it to abstain", () -> cluster.member(lost).raft().abstention().isOn());
            cluster.kill(lost);
            cluster.change(new Remove(lost));

            cluster.start(lost);

            cluster.await("it to stop", () -> cluster.hasStoppedAsRemoved(lost));
        });
    }

    @Test
    void aMemberWhoseAdditionIsRolledBackAsksAgain(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            String leader = cluster.leader();
            String follower = cluster.followers().get(0);
            cluster.network.lose(message -> message.concerns(leader) && !message.concerns("m4")
                    || message.concerns("m4") && message.is("append"));
            cluster.startJoining("m4");
            cluster.put(follower, "key", "without the old leader");

            cluster.network.heal();

            cluster.await("m4 to vote", () -> cluster.invariants.voters().contains("m4"));
        });
    }

    @Test
    void aLearnerThatIsRemovedWhileItIsCutOffStops(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            cluster.addLearner("m4");
            cluster.network.partition(List.of("m4"));
            cluster.change(new Remove("m4"));
            cluster.loop.run(ofSeconds(6));

            cluster.network.heal();

            cluster.await("m4 to stop", () -> cluster.hasStoppedAsRemoved("m4"));
        });
    }

    /** Atomix itself stores the earlier list once the member knows that it is committed, so the rollback has to come first. */
    @Test
    void aListThatIsRolledBackAfterARestartStaysRolledBack(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            cluster.addLearner("m4");
            String leader = cluster.leader();
            List<String> followers = cluster.followers();
            cluster.network.partition(List.of(leader));
            cluster.ask(new AddLearner("m5"));
            cluster.loop.run(ofMillis(100));
            cluster.kill(leader);
            cluster.put(followers.get(0), "key", "without the old leader");
            // The next leader begins behind the dropped entry, so the first append that succeeds also replaces it.
            String second = cluster.leader();
            cluster.change(new TransferLeadership(followers.get(followers.get(0).equals(second) ? 1 : 0)));

            cluster.start(leader);
            cluster.network.heal();
            DurableRaftContext raft = cluster.member(leader).raft();
            assertThat(raft.getCluster().getMembers()).hasSize(5);
            cluster.await("a commit index", () -> raft.getCommitIndex() > 0);
            assertThat(raft.getCluster().getMembers()).hasSize(4);
            cluster.put(leader, "key", "with it");
            cluster.change(new TransferLeadership(second));
            cluster.put(leader, "key", "in another term");

            assertThat(cluster.member(leader).replicator().members()).extracting(MemberStatus::id)
                    .containsExactly("m1", "m2", "m3", "m4");
        });
    }

    @Test
    void aLearnerThatHasMissedItsPromotionVotes(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            cluster.addLearner("m4");
            String leader = cluster.leader();
            String follower = cluster.followers().get(0);
            cluster.network.partition(List.of("m4"));
            assertThat(cluster.succeeds(cluster.ask(new Promote("m4")))).isTrue();

            cluster.kill(leader);
            cluster.network.heal();

            cluster.put(follower, "key", "three of four run");
        });
    }

    @Test
    void aMemberThatHasMissedTheGrowthToFiveVotesForANewMember(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            String absent = cluster.followers().get(0);
            cluster.kill(absent);
            cluster.startJoining("m4");
            cluster.startJoining("m5");
            cluster.await("five voters", () -> cluster.invariants.voters().size() == 5);
            cluster.loop.run(ofSeconds(1));

            FOUNDERS.stream().filter(cluster::isRunning).forEach(cluster::kill);
            cluster.start(absent);

            cluster.put(absent, "key", "three of five run");
        });
    }

    /** The member gets a snapshot in place of one change, while the next one is not committed, and never will be. */
    @Test
    void aMemberThatGetsASnapshotLearnsTheCommittedList(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            String leader = cluster.leader();
            String absent = cluster.followers().get(0);
            String other = cluster.followers().get(1);
            cluster.kill(absent);
            cluster.addLearner("m4");
            cluster.compactLeadersLog();
            cluster.network.lose(message -> message.concerns(other) || message.concerns("m4")
                    || (message.concerns(absent) && message.is("append")
                            && cluster.member(absent) != null
                            && cluster.member(absent).raft().snapshots().boundary().index() > 0));
            cluster.start(absent);
            cluster.ask(new AddLearner("m5"));
            cluster.await("the snapshot", () -> cluster.member(absent).raft().snapshots().boundary().index() > 0);

            cluster.kill(leader);

            assertThat(cluster.member(absent).replicator().members()).extracting(MemberStatus::id)
                    .containsExactly("m1", "m2", "m3", "m4");
        });
    }

    /** The member has been sent the list before the change, and the leader takes it for informed. */
    @Test
    void aMemberThatGetsASnapshotInPlaceOfAChangeLearnsOfIt(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            String behind = cluster.followers().get(0);
            Runnable heal = cluster.network.reset(message -> message.to().equals(behind)
                    && (message.is("append") || message.is("install") || message.is("poll")));
            cluster.change(new AddLearner("m4"));
            cluster.compactLeadersLog();
            assertThat(cluster.member(behind).replicator().members()).hasSize(3);

            heal.run();

            cluster.put(behind, "key", "after the snapshot");
            assertThat(cluster.member(behind).replicator().members()).hasSize(4);
        });
    }

    @Test
    void aLearnerWithoutEntriesIsNotPromoted(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            cluster.network.lose(message -> message.concerns("m4") && message.is("append"));
            cluster.change(new AddLearner("m4"));
            cluster.start("m4");
            cluster.loop.run(ofSeconds(2));

            CompletableFuture<Void> promotion = cluster.ask(new Promote("m4"));

            assertThat(cluster.succeeds(promotion)).isFalse();
            assertThat(promotion.exceptionNow()).isInstanceOfSatisfying(MembershipRefusedException.class,
                    refusal -> assertThat(refusal.reason()).isEqualTo(MembershipRefusedException.Reason.NOT_CAUGHT_UP));
        });
    }

    /** Atomix leaves a member in the role of a follower when its promotion is rolled back. */
    @Test
    void aLearnerInTheRoleOfAFollowerDoesNotCampaign(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            cluster.addLearner("m4");
            DurableRaftContext learner = cluster.member("m4").raft();
            List<String> followers = cluster.followers();
            cluster.kill(cluster.leader());
            cluster.network.lose(message -> message.is("poll") && !message.concerns("m4"));

            learner.getThreadContext().execute(() -> learner.transition(RaftServer.Role.FOLLOWER));
            long term = cluster.member(followers.get(0)).raft().getTerm();
            cluster.loop.run(ofSeconds(5));

            assertThat(learner.getTerm()).isEqualTo(term);
        });
    }

    /** Earlier versions left a short log beside a received snapshot, and did not note the term that last confirmed a list. */
    @Test
    void aMemberThatStartsWithASnapshotBeyondItsLogKeepsItsList(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            cluster.addLearner("m4");
            String absent = cluster.followers().get(0);
            DurableRaftContext raft = cluster.member(absent).raft();
            raft.setTerm(raft.getTerm() + 1);
            cluster.kill(absent);
            cluster.compactLeadersLog();
            String snapshot = "roster-" + cluster.member(cluster.leader()).raft().snapshots().boundary().index()
                    + ".snapshot";
            copy(cluster.raftDirectory(cluster.leader()).resolve(snapshot),
                    cluster.raftDirectory(absent).resolve(snapshot));
            cluster.network.partition(List.of(absent));

            cluster.start(absent);

            assertThat(cluster.member(absent).replicator().members()).extracting(MemberStatus::id).contains("m4");
        });
    }

    private static void copy(Path from, Path to) {
        try {
            Files.copy(from, to);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aVoterWithoutDataAbstainsAlsoIfItWasToldThatItIsALearner(@TempDir Path directory) {
        SimulatedCluster.run(directory, SEED, cluster -> {
            cluster.addLearner("m4");
            String outdated = cluster.followers().get(0);
            cluster.network.lose(message -> message.concerns(outdated) && !message.concerns("m4"));
            cluster.change(new Promote("m4"));
            cluster.kill("m4");
            cluster.erase("m4");
            cluster.network
                    .lose(message -> message.subject().equals(PeerStatusRpc.SUBJECT) && !message.concerns(outdated));

            cluster.start("m4");

            cluster.await("m4 to abstain", () -> cluster.member("m4").raft().abstention().isOn());
            cluster.network.heal();
            cluster.await("m4 to vote again", () -> !cluster.member("m4").raft().abstention().isOn());
        });
    }
}
