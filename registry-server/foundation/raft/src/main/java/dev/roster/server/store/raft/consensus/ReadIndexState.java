package dev.roster.server.store.raft.consensus;

import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.cluster.RaftMember;
import io.atomix.protocols.raft.cluster.impl.RaftMemberContext;
import io.atomix.protocols.raft.storage.system.Configuration;
import org.jspecify.annotations.Nullable;

/** Decides from a member's Raft state whether it can confirm a linearizable read. Called from any thread. */
public record ReadIndexState(DurableRaftContext raft) implements ReadIndex.State {
    @Override
    public @Nullable MemberId knownLeader() {
        return raft.knownLeader();
    }

    @Override
    public void readWaitsFor(MemberId member, long index) {
        raft.notices().readWaitsFor(member, index);
    }

    @Override
    public long vouchedTerm() {
        return raft.abstention().isOn() ? ReadIndex.UNKNOWN : raft.getTerm();
    }

    @Override
    public boolean isWorthAsking(MemberId member) {
        RaftMemberContext known = raft.getCluster().getMemberState(member);
        return known != null && known.getFailureCount() == 0;
    }

    @Override
    public ReadIndex.@Nullable Leadership leadership() {
        LogGuard.Appended last = raft.logGuard().lastBatch();
        Configuration list = raft.getCluster().getConfiguration();
        if (raft.getRole() != RaftServer.Role.LEADER || list == null
                || list.index() > Math.min(raft.getCommitIndex(), last.index()) || last.term() != raft.getTerm()) {
            return null;
        }
        return new ReadIndex.Leadership(last.term(), last.index(), list.members().stream()
                .filter(member -> member.getType() == RaftMember.Type.ACTIVE).map(RaftMember::memberId).toList());
    }
}
