package dev.roster.server.store.raft.membership;

import dev.roster.server.store.raft.MembershipChange;
import dev.roster.server.store.raft.consensus.ActiveConfiguration;
import dev.roster.server.store.raft.consensus.DurableRaftContext;
import io.atomix.protocols.raft.cluster.impl.RaftMemberContext;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Has the leader remove read replicas that no longer respond. One that returns joins again. Used by the Raft thread. */
public final class DeadReplicas {

    private static final Logger LOG = LoggerFactory.getLogger(DeadReplicas.class);

    /** Long enough for a restart. A mistake costs only two log entries. */
    public static final Duration DROP_AFTER = Duration.ofMinutes(1);

    /** Longer than {@code ReplicaGate} lets a replica keep its streams without contact with the leader. */
    static final Duration SILENT_AFTER = Duration.ofSeconds(16);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final DurableRaftContext raft;
    private final Membership membership;
    private final Map<RaftMemberContext, Silence> silences = new HashMap<>();
    private volatile Set<String> silent = Set.of();

    /** Counted in checks, so that neither a pause of the leader nor a change of its clock drops a replica. */
    private record Silence(long lastResponse, int checks) {}

    public DeadReplicas(DurableRaftContext raft, Membership membership) {
        this.raft = raft;
        this.membership = membership;
    }

    public void start() {
        raft.getThreadContext().schedule(INTERVAL, this::check);
    }

    /** Returns the replicas that have not responded to this leader for {@link #SILENT_AFTER}. For any thread. */
    public Set<String> silent() {
        return silent;
    }

    private void check() {
        if (raft.isEnding()) {
            return;
        }
        start();
        List<RaftMemberContext> replicas = raft.isLeader()
                ? raft.getCluster().getRemoteMemberStates(ActiveConfiguration.REPLICA)
                : List.of();
        silences.keySet().retainAll(replicas);
        Set<String> found = new HashSet<>();
        for (RaftMemberContext replica : replicas) {
            Silence silence = silences.merge(replica, new Silence(replica.getResponseTime(), 0),
                    (old, now) -> old.lastResponse == now.lastResponse
                            ? new Silence(old.lastResponse, old.checks + 1)
                            : now);
            String name = replica.getMember().memberId().id();
            if (silence.checks >= SILENT_AFTER.dividedBy(INTERVAL)) {
                found.add(name);
            }
            // One that has diverged stays listed, so that it is reported until it is rebuilt or removed.
            if (silence.checks >= DROP_AFTER.dividedBy(INTERVAL)
                    && !raft.peers().hasDiverged(replica.getMember().memberId())) {
                // If another change is in progress, the next check tries again.
                var _ = membership.removeReplica(new MembershipChange.RemoveReplica(name)).thenRun(
                        () -> LOG.warn("Dropped the read replica {}, which has not responded for {} s", name,
                                DROP_AFTER.toSeconds()));
            }
        }
        silent = Set.copyOf(found);
    }
}
