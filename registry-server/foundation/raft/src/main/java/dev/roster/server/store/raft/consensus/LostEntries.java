package dev.roster.server.store.raft.consensus;

import io.atomix.cluster.MemberId;
import io.atomix.cluster.messaging.ClusterCommunicationService;
import java.nio.ByteBuffer;

/**
 * Tells a member that its log may end before what it has acknowledged, as when its volume was restored from an older copy.
 * Its files agree with each other then, so only the leader can notice. The member recovers like one that has lost its disk.
 *
 * <p>The message is one-way: the leader's term and the acknowledged index, eight bytes each.
 */
public final class LostEntries {

    private static final String SUBJECT = "member/lost-entries";

    private LostEntries() {}

    static void tell(ClusterCommunicationService messages, MemberId member, long term, long acknowledged) {
        var _ = messages.unicast(SUBJECT, ByteBuffer.allocate(2 * Long.BYTES).putLong(term).putLong(acknowledged),
                ByteBuffer::array, member, true);
    }

    /** Starts handling the leader's messages. */
    public static void open(ClusterCommunicationService messages, DurableRaftContext raft) {
        var _ = messages.<ByteBuffer>subscribe(SUBJECT, ByteBuffer::wrap,
                message -> received(raft, message.getLong(), message.getLong()), raft.getThreadContext());
    }

    /** One of two voters must not abstain, and need not: the other has every committed entry. */
    private static void received(DurableRaftContext raft, long term, long acknowledged) {
        // A rejection does not always name the end of the log, so the leader's suspicion may be wrong.
        long last = Math.max(raft.memberLog().lastIndex(), raft.snapshots().boundary().index());
        if (term == raft.getTerm() && last < acknowledged && !raft.isEnding() && !raft.abstention().isOn()
                && raft.configuration().isVoter(raft.localMemberId())
                && raft.getCluster().getActiveMemberStates().size() >= 2) {
            raft.remember(() -> raft.abstention().begin("This member has acknowledged entry " + acknowledged
                    + ", but its log ends at " + last + ", as if its data was restored from an older copy"));
        }
    }
}
