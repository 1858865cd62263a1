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
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Has the leader remove read replicas that no longer respond. One that returns joins again. Used by the Raft thread. */
public final class DeadReplicas {

    private static final Logger LOG = LoggerFactory.getLogger(DeadReplicas.class);

    /** Long enough for a restart. A mistake costs only two log entries. */
    public static final Duration DROP_AFTER = Duration.ofMinutes(1);

    /** Longer than {@code ReplicaGate} lets a replica keep its streams without contact with the leader. */
    static final Duration SILENT_AFTER = Duration.ofSeconds(16);

    /** A replica whose process has ended has no streams. This leaves its clients time to reconnect elsewhere. */
    private static final Duration STOPPED_AFTER = Duration.ofSeconds(2);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final DurableRaftContext raft;
    private final Membership membership;
    private final Predicate<String> refusing;
    private final Map<RaftMemberContext, Silence> silences = new HashMap<>();
    private volatile Set<String> silent = Set.of();

    /** Counted in checks, so that neither a pause of the leader nor a change of its clock drops a replica. */
    private record Silence(long lastResponse, int checks, boolean refused) {}

    /** @param refusing whether the host of a member refuses connections to its port */
    public DeadReplicas(DurableRaftContext raft, Membership membership, Predicate<String> refusing) {
        this.refusing = refusing;
        this.raft = raft;
        this.membership = membership;
    }

    public void start() {
        raft.getThreadContext().schedule(INTERVAL, this::check);
    }

    /**
     * Returns the replicas that have not responded to this leader for {@link #SILENT_AFTER}, or whose process has
     * ended. For any thread.
     */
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
            String name = replica.getMember().memberId().id();
            Silence silence = silences.merge(replica, new Silence(replica.getResponseTime(), 0, refusing.test(name)),
                    (old, now) -> old.lastResponse == now.lastResponse
                            ? new Silence(old.lastResponse, old.checks + 1, old.refused || now.refused)
                            : now);
            if (silence.checks >= (silence.refused ? STOPPED_AFTER : SILENT_AFTER).dividedBy(INTERVAL)) {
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
