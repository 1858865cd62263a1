package dev.roster.server.store.raft.consensus;

import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.cluster.impl.RaftMemberContext;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * How far replication has come, as one member sees it at one moment.
 *
 * @param leader who leads as far as this member knows
 * @param leaderCommitIndex highest commit index that a leader has sent to this member
 * @param snapshotPieces how many pieces of snapshots this member has received
 * @param followers the other members if this one leads, without those that are unreachable, and those that abstain and
 *     so do not report what they have
 * @param silentReplicas see {@code DeadReplicas.silent}
 */
public record ReplicationState(@Nullable String leader, long term, long leaderCommitIndex, long commitIndex,
        long lastApplied,
        long snapshotPieces, Map<String, Follower> followers, Set<String> silentReplicas) {

    /**
     * What a leader knows of another member.
     *
     * @param matchIndex last entry that it has acknowledged; 0 until it has responded to this leader
     * @param snapshotOffset next piece of the snapshot that it is being sent
     */
    public record Follower(long matchIndex, int snapshotOffset) {}

    /** Reads the state. Any thread may: the Raft thread is not waited for, since it may be what hangs. */
    public static ReplicationState of(DurableRaftContext raft, Predicate<MemberId> reachable,
            Set<String> silentReplicas) {
        Map<String, Follower> followers = new HashMap<>();
        if (raft.isLeader()) {
            for (RaftMemberContext other : raft.getCluster().getRemoteMemberStates()) {
                MemberId id = other.getMember().memberId();
                if (reachable.test(id) && raft.peers().counts(id)) {
                    followers.put(id.id(), new Follower(other.getMatchIndex(), other.getNextSnapshotOffset()));
                }
            }
        }
        MemberId leader = raft.knownLeader();
        return new ReplicationState(leader == null ? null : leader.id(), raft.getTerm(),
                raft.peers().leaderCommitIndex(),
                raft.getCommitIndex(), raft.getLastApplied(), raft.peers().snapshotPiecesReceived(), followers,
                silentReplicas);
    }
}
