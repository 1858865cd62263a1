package dev.roster.server.store.raft;

import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.cluster.impl.RaftMemberContext;
import io.atomix.protocols.raft.impl.RaftContext;
import io.atomix.protocols.raft.protocol.AppendRequest;
import java.util.Collections;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies followers of a new commit index immediately.
 *
 * <p>Atomix 3.1.12 sends it only with the next entries or heartbeat, which delays a lone write or a watch on a follower
 * by half an interval on average. The announcement is an append without entries (Raft §5.3), which a follower rejects
 * if it lacks the last committed entry; so it may safely be lost, late or repeated.
 */
final class CommitAnnouncement {

    private static final Logger LOG = LoggerFactory.getLogger(CommitAnnouncement.class);

    private CommitAnnouncement() {}

    /** Sends it to every reachable member, if this member is the leader. Call on the Raft thread. */
    static void send(RaftContext raft) {
        if (raft.getRole() != RaftServer.Role.LEADER || !(raft.getProtocol() instanceof GuardedProtocol protocol)) {
            return;
        }
        AppendRequest request = null;
        for (RaftMemberContext member : raft.getCluster().getRemoteMemberStates()) {
            if (member.getFailureCount() > 0 || !member.canInstall()) {
                // Unreachable, or receiving a snapshot.
                continue;
            }
            if (request == null) {
                request = request(raft);
            }
            // Best effort: a member that misses this learns the commit index with the next entries.
            var _ = protocol.announce(member.getMember().memberId(), request).whenComplete((answer, error) -> {
                if (error != null) {
                    LOG.debug("{} was not told what is committed", member.getMember().memberId(), error);
                }
            });
        }
    }

    private static AppendRequest request(RaftContext raft) {
        // A leader raises the commit index to entries of its own term only (Raft §5.4.2).
        return AppendRequest.builder()
                .withTerm(raft.getTerm())
                .withLeader(raft.getCluster().getMember().memberId())
                .withPrevLogIndex(raft.getCommitIndex())
                .withPrevLogTerm(raft.getTerm())
                // The members' serializer knows this class, but not that of List.of().
                .withEntries(Collections.emptyList())
                .withCommitIndex(raft.getCommitIndex())
                .build();
    }
}
