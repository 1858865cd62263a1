package dev.roster.server.store.raft.membership;

import dev.roster.server.store.raft.FatalHandler;
import dev.roster.server.store.raft.MemberStartException;
import dev.roster.server.store.raft.MembershipChange;
import dev.roster.server.store.raft.MembershipRefusedException;
import dev.roster.server.store.raft.OutsiderException;
import dev.roster.server.store.raft.RaftConfig;
import dev.roster.server.store.raft.consensus.ActiveConfiguration;
import dev.roster.server.store.raft.consensus.DurableRaftContext;
import dev.roster.server.store.raft.consensus.PersistentState;
import dev.roster.server.store.raft.disk.ClusterIdentity;
import dev.roster.server.store.raft.transport.PeerStatus;
import dev.roster.server.store.raft.transport.PeerStatusRpc;
import io.atomix.cluster.MemberId;
import io.atomix.cluster.messaging.ClusterCommunicationService;
import io.atomix.protocols.raft.cluster.RaftMember;
import io.atomix.protocols.raft.storage.RaftStorage;
import io.atomix.protocols.raft.storage.system.Configuration;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a read replica on the member list: it asks to be added when it starts and whenever it hears no leader, with or
 * without data, and to be removed when it stops. A replica has promised nothing, so it needs no recovery after data loss.
 *
 * <p>Being on the list orders a replica's arrival with all writes. A member that has applied a drain either knows the
 * replica and asks it for its subscribers, or the replica applies the drain before it serves.
 *
 * <p>Runs on the Raft thread; any thread may start it and leave.
 */
public final class ReplicaJoin {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaJoin.class);

    /** Longer than a follower waits, so that a replica stays ready during a normal election. */
    private static final int SILENT_ELECTION_TIMEOUTS = 3;

    /** Long enough for an election. */
    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(4);

    private final DurableRaftContext raft;
    private final MemberList list;
    private final ClusterIdentity identity;
    private final ClusterCommunicationService messages;
    private final FatalHandler fatal;
    private final CompletableFuture<UUID> admitted = new CompletableFuture<>();
    private final Set<MemberId> asked = new HashSet<>();
    private final Set<String> logged = new HashSet<>();
    /** Counted in checks, so that a pause of this process is not taken for the leader's silence. */
    private Duration silence = Duration.ZERO;
    private volatile boolean leaving;
    private volatile boolean serving = true;

    /**
     * Prepares the join of this replica.
     *
     * @param messages not scoped to a cluster
     */
    public ReplicaJoin(DurableRaftContext raft, MemberList list, ClusterIdentity identity,
            ClusterCommunicationService messages, FatalHandler fatal) {
        this.raft = raft;
        this.list = list;
        this.identity = identity;
        this.messages = messages;
        this.fatal = fatal;
    }

    /** Rejects the data of a voter or learner for a replica, and the reverse: the leader relies on the listed role. */
    public static void checkRole(RaftConfig config, RaftStorage storage) {
        Configuration list = PersistentState.listedMembers(storage);
        RaftMember.Type type = list == null
                ? null
                : ActiveConfiguration.typeOf(MemberId.from(config.member()), list.members());
        if (type != null && config.replica() != (type == ActiveConfiguration.REPLICA)) {
            throw new MemberStartException("roster.cluster.replica is " + config.replica() + ", but "
                    + config.directory() + " has the data of a "
                    + (config.replica() ? "voter or learner." : "read replica."),
                    "Set it to " + !config.replica() + ". To change the role, remove the member from the cluster"
                            + " and start it with an empty data directory.");
        }
    }

    /** Returns the cluster id, once a committed list has this replica. */
    public CompletableFuture<UUID> start() {
        raft.getThreadContext().schedule(raft.getHeartbeatInterval(), this::check);
        return admitted;
    }

    private void check() {
        if (raft.isEnding()) {
            return;
        }
        raft.getThreadContext().schedule(raft.getHeartbeatInterval(), this::check);
        if (raft.peers().hasHeardLeader() || !serving) {
            silence = Duration.ZERO;
            logged.clear();
            return;
        }
        silence = silence.plus(raft.getHeartbeatInterval());
        boolean cutOff = silence.compareTo(raft.getElectionTimeout().multipliedBy(SILENT_ELECTION_TIMEOUTS)) >= 0;
        if (cutOff) {
            // It has no election timer that would do this.
            raft.setLeader(null);
        }
        if (!leaving && (cutOff || !admitted.isDone())) {
            if (cutOff && logged.isEmpty()) {
                warnOnce("it hears from no leader among " + list.contacts());
            }
            (identity.cluster() == null ? list.contacts() : list.possibleLeaders()).forEach(this::ask);
        }
    }

    private void ask(MemberId other) {
        if (!asked.add(other)) {
            return;
        }
        UUID cluster = identity.cluster();
        CompletableFuture<Void> call = cluster == null
                ? new PeerStatusRpc(messages, raft.localMemberId()).ask(other).thenAcceptAsync(this::found,
                        raft.getThreadContext())
                : MembershipRelay.ask(messages, cluster, other, new MembershipChange.AddReplica(name()));
        var _ = call.whenCompleteAsync((_, error) -> {
            asked.remove(other);
            if (error == null && cluster != null) {
                admitted.complete(cluster);
            } else if (error != null && error.getCause() instanceof MembershipRefusedException refused) {
                switch (refused.reason()) {
                    case EXISTS -> stopForNameClash();
                    case NO_REPLICAS -> warnOnce(String.valueOf(refused.getMessage()));
                    default -> LOG.debug("{} did not add this replica", other, refused);
                }
            }
        }, raft.getThreadContext());
    }

    /** Checks the name first: once it has the cluster id, the others take this address for that name. */
    private void found(PeerStatus status) {
        UUID cluster = status.cluster();
        if (status.asker() == PeerStatus.Role.VOTER || status.asker() == PeerStatus.Role.LEARNER) {
            stopForNameClash();
        } else if (status.hasData() && cluster != null && !leaving) {
            raft.remember(() -> identity.adopt(cluster));
        }
    }

    private void stopForNameClash() {
        if (!leaving) {
            leaving = true;
            fatal.fatal("This read replica is called " + name() + ", which the cluster lists as a voter or learner."
                    + " Give it another name with roster.cluster.member, and leave it out of the voters'"
                    + " roster.cluster.members.", new OutsiderException(false));
        }
    }

    private void warnOnce(String reason) {
        if (logged.add(reason)) {
            LOG.warn("This read replica is not ready, and keeps asking to join: {}", reason);
        }
    }

    /** While its server starts, a replica could not respond to other members, and would keep their drains waiting. */
    public void setServing(boolean serving) {
        this.serving = serving;
    }

    /** Stops asking to be added, after an admin has removed this replica. */
    public void stayOut() {
        leaving = true;
    }

    /** Asks the leader to remove this replica. Never fails: {@link DeadReplicas} cleans up otherwise. */
    public CompletableFuture<Void> leave() {
        if (leaving || (!admitted.isDone() && raft.knownLeader() == null)) {
            return CompletableFuture.completedFuture(null);
        }
        leaving = true;
        CompletableFuture<Void> left = new CompletableFuture<>();
        raft.getThreadContext().schedule(LEAVE_TIMEOUT, () -> left.complete(null));
        raft.getThreadContext().execute(() -> askToLeave(left));
        return left;
    }

    /** Repeats without waiting for a response, which a dead leader never sends. */
    private void askToLeave(CompletableFuture<Void> left) {
        if (left.isDone()) {
            return;
        }
        raft.getThreadContext().schedule(raft.getHeartbeatInterval(), () -> askToLeave(left));
        MemberId leader = raft.knownLeader();
        if (leader != null) {
            var _ = MembershipRelay.ask(messages, identity.id(), leader, new MembershipChange.RemoveReplica(name()))
                    .whenComplete((_, error) -> {
                        if (error == null || (error.getCause() instanceof MembershipRefusedException refused
                                && refused.reason() == MembershipRefusedException.Reason.UNKNOWN_MEMBER)) {
                            left.complete(null);
                        }
                    });
        }
    }

    private String name() {
        return raft.localMemberId().id();
    }
}
