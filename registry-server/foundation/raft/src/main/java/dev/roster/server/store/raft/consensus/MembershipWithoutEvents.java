package dev.roster.server.store.raft.consensus;

import io.atomix.cluster.ClusterMembershipEventListener;
import io.atomix.cluster.ClusterMembershipService;
import io.atomix.cluster.Member;
import io.atomix.cluster.MemberId;
import java.util.Set;

/**
 * Keeps the events of Atomix's failure detector from Raft, which has its own timeouts. When the detector drops the leader, a
 * follower of Atomix 3.1.12 starts a second election timer that no heartbeat resets, and polls from then on.
 */
record MembershipWithoutEvents(ClusterMembershipService members) implements ClusterMembershipService {

    @Override
    public Member getLocalMember() {
        return members.getLocalMember();
    }

    @Override
    public Set<Member> getMembers() {
        return members.getMembers();
    }

    @Override
    public Member getMember(MemberId member) {
        return members.getMember(member);
    }

    @Override
    public void addListener(ClusterMembershipEventListener listener) {}

    @Override
    public void removeListener(ClusterMembershipEventListener listener) {}
}
