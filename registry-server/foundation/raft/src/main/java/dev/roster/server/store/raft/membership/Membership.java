package dev.roster.server.store.raft.membership;

import dev.roster.server.store.raft.MembershipChange;
import dev.roster.server.store.raft.MembershipRefusedException;
import dev.roster.server.store.raft.MembershipRefusedException.Reason;
import dev.roster.server.store.raft.consensus.ActiveConfiguration;
import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.cluster.RaftMember;
import io.atomix.protocols.raft.cluster.impl.DefaultRaftMember;
import io.atomix.protocols.raft.cluster.impl.RaftMemberContext;
import io.atomix.protocols.raft.impl.RaftContext;
import io.atomix.protocols.raft.protocol.JoinRequest;
import io.atomix.protocols.raft.protocol.LeaveRequest;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.atomix.protocols.raft.protocol.ReconfigureRequest;
import io.atomix.protocols.raft.roles.RaftRole;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the membership, on the leader. A change starts only if the reachable members still form a majority afterwards
 * and the previous change is committed. A leader is never removed while it leads: Atomix 3.1.12 would keep counting its
 * vote.
 *
 * <p>Used by the Raft thread, which also completes the futures.
 */
public final class Membership {

    private static final Logger LOG = LoggerFactory.getLogger(Membership.class);

    /** Entries that a learner may lag by and still be promoted: some are always in flight. */
    static final long MOST_MISSING = 1024;

    /** Limit (Cluster): Read replicas. The leader sends every entry to each. */
    public static final int MAX_REPLICAS = 32;

    private final RaftContext raft;
    private final Predicate<MemberId> reachable;

    /** The leader role with a change in progress. Atomix records that in a later task, too late to block another. */
    private @Nullable RaftRole changing;
    /** Completes when the last change of a read replica has ended, with any outcome. */
    private CompletableFuture<?> replicaChange = CompletableFuture.completedFuture(null);

    /**
     * Creates the membership operations.
     *
     * @param reachable whether another member responds and counts toward a majority
     */
    public Membership(RaftContext raft, Predicate<MemberId> reachable) {
        this.raft = raft;
        this.reachable = reachable;
    }

    /** Adds a learner; fails with {@link MembershipRefusedException} if that is not allowed now. */
    CompletableFuture<Void> add(MembershipChange.AddLearner change) {
        if (find(change.member()).isPresent()) {
            return refused(Reason.EXISTS, change.member() + " is a member already");
        }
        return join(change, RaftMember.Type.PASSIVE);
    }

    private CompletableFuture<Void> join(MembershipChange change, RaftMember.Type type) {
        return make(change, leader -> leader.onJoin(JoinRequest.builder()
                .withMember(new DefaultRaftMember(MemberId.from(change.member()), type, Instant.now())).build()));
    }

    /** Adds a read replica. */
    CompletableFuture<Void> addReplica(MembershipChange.AddReplica change) {
        if (isReplica(change.member())) {
            return raft.getCluster().getConfiguration().index() <= raft.getCommitIndex()
                    ? CompletableFuture.completedFuture(null)
                    : refused(Reason.BUSY, "another change is in progress; try again");
        }
        if (find(change.member()).isPresent()) {
            return refused(Reason.EXISTS, change.member() + " is a voter or learner");
        }
        if (raft.getCluster().getRemoteMemberStates(ActiveConfiguration.REPLICA).size() >= MAX_REPLICAS) {
            return refused(Reason.NO_REPLICAS,
                    "the cluster already has the maximum of " + MAX_REPLICAS + " read replicas");
        }
        return noteReplicaChange(join(change, ActiveConfiguration.REPLICA));
    }

    CompletableFuture<Void> removeReplica(MembershipChange.RemoveReplica change) {
        return isReplica(change.member())
                ? noteReplicaChange(remove(new MembershipChange.Remove(change.member())))
                : unknown(change);
    }

    private CompletableFuture<Void> noteReplicaChange(CompletableFuture<Void> change) {
        if (!change.isDone()) {
            replicaChange = change.exceptionally(_ -> null);
        }
        return change;
    }

    /** Starts a change once no replica is being added or removed, so that autoscaling never gets it rejected as busy. */
    @SuppressWarnings("ReferenceEquality")
    CompletableFuture<Void> afterReplicas(Supplier<CompletableFuture<Void>> change) {
        return replicaChange.isDone() || changing != raft.getRaftRole()
                ? change.get()
                : replicaChange.thenComposeAsync(_ -> afterReplicas(change), raft.getThreadContext());
    }

    private boolean isReplica(String member) {
        return find(member).filter(listed -> listed.getType() == ActiveConfiguration.REPLICA).isPresent();
    }

    /** Promotes a learner to voter; fails with {@link MembershipRefusedException} if that is not allowed now. */
    CompletableFuture<Void> promote(MembershipChange.Promote change) {
        Optional<RaftMember> member = find(change.member());
        if (member.isEmpty()) {
            return unknown(change);
        }
        if (member.get().getType() == RaftMember.Type.ACTIVE) {
            return refused(Reason.NOTHING_TO_DO, change.member() + " has a vote already");
        }
        if (isReplica(change.member())) {
            return refused(Reason.NO_REPLICAS, change.member() + " is a read replica, which never votes");
        }
        RaftMemberContext learner = raft.getCluster().getMemberState(member.get().memberId());
        long has = learner == null ? 0 : learner.getMatchIndex();
        long missing = raft.getCommitIndex() - has;
        // A learner without any entry could not vote for the leader that it needs to get one.
        if (missing > MOST_MISSING || (has == 0 && reachable.test(member.get().memberId()))) {
            return refused(Reason.NOT_CAUGHT_UP, change.member() + " still lacks " + missing + " entries of the log");
        }
        if (!reachable.test(member.get().memberId())) {
            return refused(Reason.MAJORITY_AT_RISK, change.member() + " does not respond");
        }
        return make(change, leader -> leader.onReconfigure(ReconfigureRequest.builder()
                .withIndex(raft.getCluster().getConfiguration().index())
                .withTerm(raft.getCluster().getConfiguration().term())
                .withMember(new DefaultRaftMember(member.get().memberId(), RaftMember.Type.ACTIVE, Instant.now()))
                .build()));
    }

    /** Removes a member; fails with {@link MembershipRefusedException} if that is not allowed now. */
    public CompletableFuture<Void> remove(MembershipChange.Remove change) {
        Optional<RaftMember> member = find(change.member());
        if (member.isEmpty()) {
            return unknown(change);
        }
        if (member.get().getType() == RaftMember.Type.ACTIVE) {
            long voters = voters();
            long answering = raft.getCluster().getActiveMemberStates().stream()
                    .map(other -> other.getMember().memberId())
                    .filter(other -> !other.id().equals(change.member()) && reachable.test(other)).count() + 1;
            if (voters == 1) {
                return refused(Reason.MAJORITY_AT_RISK, change.member() + " is the last voter");
            }
            if (answering <= (voters - 1) / 2) {
                return refused(Reason.MAJORITY_AT_RISK, "of the " + (voters - 1) + " voters without " + change.member()
                        + " only " + answering + " respond, which is not a quorum");
            }
        }
        return make(change, leader -> leader.onLeave(LeaveRequest.builder().withMember(member.get()).build()));
    }

    /** Returns the other reachable voters, most up to date first; empty unless this member leads. */
    List<MemberId> successors() {
        return !raft.isLeader()
                ? List.of()
                : raft.getCluster().getActiveMemberStates().stream()
                        .filter(other -> reachable.test(other.getMember().memberId()))
                        .sorted(Comparator.comparingLong(RaftMemberContext::getMatchIndex).reversed())
                        .map(other -> other.getMember().memberId())
                        .toList();
    }

    boolean isSelf(String member) {
        return raft.getCluster().getMember().memberId().id().equals(member);
    }

    private long voters() {
        return raft.getCluster().getMembers().stream().filter(m -> m.getType() == RaftMember.Type.ACTIVE).count();
    }

    Optional<RaftMember> find(String member) {
        return raft.getCluster().getMembers().stream().filter(m -> m.memberId().id().equals(member)).findFirst();
    }

    private static CompletableFuture<Void> unknown(MembershipChange change) {
        return refused(Reason.UNKNOWN_MEMBER, "there is no member " + change.member());
    }

    private static <T> CompletableFuture<T> refused(Reason reason, String message) {
        return CompletableFuture.failedFuture(new MembershipRefusedException(reason, message));
    }

    @SuppressWarnings("ReferenceEquality")
    private CompletableFuture<Void> make(MembershipChange change,
            Function<RaftRole, CompletableFuture<? extends RaftResponse>> request) {
        RaftRole leader = raft.getRaftRole();
        if (leader.role() != RaftServer.Role.LEADER) {
            // Atomix would forward the request to the new leader, past these checks.
            return refused(Reason.LEADER_CHANGED, "the leader has changed; try again");
        }
        if (changing == leader) {
            return refused(Reason.BUSY, "another change is in progress; try again");
        }
        changing = leader;
        return request.apply(leader).whenComplete((response, error) -> {
            if (changing == leader) {
                changing = null;
            }
        }).thenCompose(response -> {
            if (response.status() == RaftResponse.Status.OK) {
                LOG.info("{} is committed; the members are {}", change, raft.getCluster().getMembers());
                return CompletableFuture.completedFuture(null);
            }
            // A leader that steps down fails its requests while it is still the member's role.
            return leader.isRunning()
                    ? refused(Reason.BUSY, "another change is in progress, or the leader is new; try again")
                    : refused(Reason.LEADER_CHANGED,
                            "the leader has changed; check the member list, the change may have been applied");
        });
    }
}
