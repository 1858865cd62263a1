package dev.roster.server.store.raft.consensus;

import dev.roster.server.store.raft.snapshot.SyncedSnapshotStore.Boundary;
import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.protocol.PollRequest;
import io.atomix.protocols.raft.protocol.PollResponse;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.atomix.protocols.raft.protocol.RaftServerProtocol;
import io.atomix.protocols.raft.protocol.VoteRequest;
import io.atomix.protocols.raft.protocol.VoteResponse;
import io.atomix.protocols.raft.roles.RaftRole;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.atomix.storage.journal.Indexed;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends and handles polls (pre-votes) and vote requests, correcting defects of Atomix 3.1.12.
 *
 * <ul>
 * <li>A member whose whole log is in a snapshot votes and campaigns with the snapshot's last entry (Raft §5.4.1 and §7). Atomix
 * takes it for a new member, which votes for any candidate.
 * <li>A member that has lost its data neither votes nor campaigns; see {@code NonVotingRecovery}.
 * <li>A member that is no voter in its own list does not campaign. Atomix would count its own vote.
 * <li>A learner votes, and a candidate that is no voter here gets a vote, if the candidate's log goes beyond this member's log
 * and list: the list is outdated, and only a leader could correct it (Raft dissertation §4.1). Atomix refuses, so that a
 * majority may have no leader. Any other candidate that is no voter has no effect; Atomix would adopt its term.
 * <li>A read replica never votes.
 * <li>A follower that hears its leader rejects polls (Raft dissertation §9.6). Atomix lets a member that the leader cannot
 * reach, such as a new pod whose name does not resolve yet, depose the leader.
 * <li>A candidate polls again after two terms without a result. Atomix raises its term for as long as it is cut off.
 * </ul>
 *
 * <p>Used by the Raft thread only.
 */
final class ElectionGuard {

    private static final Logger LOG = LoggerFactory.getLogger(ElectionGuard.class);
    private static final int TERMS_OF_A_CANDIDACY = 2;

    private final DurableRaftContext raft;
    private final RaftServerProtocol wire;
    private final LongSupplier nanoTime;
    private final boolean replica;
    private long leaderHeard;
    private @Nullable RaftRole candidacy;
    private long firstTermOfCandidacy;
    private long reportedTerm;

    ElectionGuard(DurableRaftContext raft, RaftServerProtocol wire, LongSupplier nanoTime, boolean replica) {
        this.replica = replica;
        this.raft = raft;
        this.wire = wire;
        this.nanoTime = nanoTime;
    }

    /** Notes an append of the leader of a term. */
    void heardLeaderOf(long term) {
        if (term >= raft.getTerm()) {
            leaderHeard = nanoTime.getAsLong();
        }
    }

    /** Uses half the election timeout, so that a poll sent a full timeout after the leader stops is never rejected. */
    private boolean hearsLeader() {
        return raft.getRole() == RaftServer.Role.LEADER || (raft.knownLeader() != null
                && nanoTime.getAsLong() - leaderHeard < raft.getElectionTimeout().toNanos() / 2);
    }

    CompletableFuture<PollResponse> poll(MemberId member, PollRequest request) {
        if (!mayCampaign()) {
            return withdrawn();
        }
        Boundary last = lastEntry();
        return wire.poll(member, PollRequest.builder().withTerm(request.term()).withCandidate(request.candidate())
                .withLastLogIndex(last.index()).withLastLogTerm(last.term()).build());
    }

    @SuppressWarnings("ReferenceEquality")
    CompletableFuture<VoteResponse> vote(MemberId member, VoteRequest request) {
        if (candidacy != raft.getRaftRole()) {
            candidacy = raft.getRaftRole();
            firstTermOfCandidacy = request.term();
        }
        if (!mayCampaign() || request.term() >= firstTermOfCandidacy + TERMS_OF_A_CANDIDACY) {
            // Atomix gives up only when requests to a majority have failed, and one other voter is no majority.
            RaftRole candidate = raft.getRaftRole();
            raft.getThreadContext().execute(() -> {
                if (raft.getRaftRole() == candidate && candidate.role() == RaftServer.Role.CANDIDATE) {
                    raft.transition(RaftServer.Role.FOLLOWER);
                }
            });
            return withdrawn();
        }
        Boundary last = lastEntry();
        long began = nanoTime.getAsLong();
        CompletableFuture<VoteResponse> response = wire.vote(member,
                VoteRequest.builder().withTerm(request.term()).withCandidate(request.candidate())
                        .withLastLogIndex(last.index()).withLastLogTerm(last.term()).build());
        var _ = response.thenRunAsync(() -> raft.timing().voteReceived(nanoTime.getAsLong() - began),
                raft.getThreadContext());
        return response;
    }

    /** A member that is shutting down no longer hears the leader, which is no reason to depose it. */
    private boolean mayCampaign() {
        return !raft.abstention().isOn() && !raft.isEnding() && !raft.timing().isResting()
                && raft.configuration().isVoter(raft.localMemberId());
    }

    private static <R> CompletableFuture<R> withdrawn() {
        return CompletableFuture.failedFuture(new IllegalStateException("this member does not campaign now"));
    }

    CompletableFuture<PollResponse> onPoll(PollRequest request) {
        if (areBothVoters(request.candidate())) {
            // A follower in a later term rejects the member list without a reason, and may be sent nothing else.
            raft.giveWay(request.term());
        }
        boolean accepted = request.term() >= raft.getTerm() && !hearsLeader()
                && isEligible(request.candidate(), request.lastLogIndex(), request.lastLogTerm());
        if (!accepted) {
            reportBlockedElection(request);
        }
        return CompletableFuture.completedFuture(PollResponse.builder().withStatus(RaftResponse.Status.OK)
                .withTerm(accepted ? request.term() : raft.getTerm()).withAccepted(accepted).build());
    }

    /** Only a voter whose list has this learner's uncommitted promotion asks it. */
    private void reportBlockedElection(PollRequest request) {
        if (!replica && raft.getRole() == RaftServer.Role.PASSIVE && !hearsLeader() && request.term() != reportedTerm
                && !lastEntry().isCoveredBy(request.lastLogIndex(), request.lastLogTerm())) {
            reportedTerm = request.term();
            LOG.warn(
                    "{} needs the vote of this learner, whose promotion was interrupted, but lacks entries that it has."
                            + " If no leader is elected, start the missing voter with its data; see docs/operating/disaster-recovery.md",
                    request.candidate());
        }
    }

    CompletableFuture<VoteResponse> onVote(VoteRequest request) {
        boolean granted = false;
        if (isEligible(request.candidate(), request.lastLogIndex(), request.lastLogTerm())) {
            raft.adoptTerm(request.term());
            MemberId votedFor = raft.getLastVotedFor();
            if (votedFor == null && areBothVoters(request.candidate())) {
                return raft.getRaftRole().onVote(request);
            }
            granted = request.term() == raft.getTerm() && (votedFor == null || votedFor.equals(request.candidate()));
            if (granted && votedFor == null) {
                raft.recordVote(request.candidate());
            }
        } else if (areBothVoters(request.candidate())) {
            raft.adoptTerm(request.term());
        }
        return CompletableFuture.completedFuture(VoteResponse.builder().withStatus(RaftResponse.Status.OK)
                .withTerm(raft.getTerm()).withVoted(granted).build());
    }

    private boolean areBothVoters(MemberId candidate) {
        return raft.configuration().isVoter(candidate) && raft.configuration().isVoter(raft.localMemberId())
                && raft.getRole().active();
    }

    /** Tells whether this member may vote for a candidate with this last entry, whatever the term. */
    private boolean isEligible(MemberId candidate, long lastIndex, long lastTerm) {
        if (replica || raft.abstention().isOn() || raft.divergence().isOn()
                || !lastEntry().isCoveredBy(lastIndex, lastTerm)) {
            return false;
        }
        return areBothVoters(candidate) || (raft.hasData() && raft.getRole() != RaftServer.Role.INACTIVE
                && lastIndex > raft.getCluster().getConfiguration().index());
    }

    private Boundary lastEntry() {
        Indexed<RaftLogEntry> last = raft.getLogWriter().getLastEntry();
        return last == null ? raft.snapshots().boundary() : new Boundary(last.index(), last.entry().term());
    }
}
