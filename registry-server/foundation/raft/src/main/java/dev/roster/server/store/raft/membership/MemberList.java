package dev.roster.server.store.raft.membership;

import dev.roster.server.store.raft.MemberAddress;
import dev.roster.server.store.raft.MemberStatus;
import dev.roster.server.store.raft.RaftConfig;
import dev.roster.server.store.raft.consensus.ActiveConfiguration;
import dev.roster.server.store.raft.consensus.DurableRaftContext;
import dev.roster.server.store.raft.transport.PeerStatus;
import io.atomix.cluster.Member;
import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.cluster.RaftMember;
import io.atomix.protocols.raft.cluster.impl.RaftMemberContext;
import io.atomix.protocols.raft.storage.system.Configuration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The members as this one sees them: their roles by the active list, their addresses by the transport. Thread-safe. */
public final class MemberList {

    private final RaftConfig config;
    private final DurableRaftContext raft;

    public MemberList(RaftConfig config, DurableRaftContext raft) {
        this.config = config;
        this.raft = raft;
    }

    /** Returns the active list, or the configured members until there is one. A read replica always lists itself. */
    private SortedMap<String, RaftMember.Type> types() {
        SortedMap<String, RaftMember.Type> types = new TreeMap<>();
        Configuration list = raft.getCluster().getConfiguration();
        if (list == null || list.members().isEmpty()) {
            config.members().forEach(member -> types.put(member.id(), RaftMember.Type.ACTIVE));
        } else {
            list.members().forEach(member -> types.put(member.memberId().id(), member.getType()));
        }
        if (config.replica()) {
            types.put(config.member(), ActiveConfiguration.REPLICA);
        }
        return types;
    }

    public PeerStatus.Role roleOf(String member) {
        return switch (types().get(member)) {
            case null -> PeerStatus.Role.UNKNOWN;
            case ACTIVE -> PeerStatus.Role.VOTER;
            case PROMOTABLE -> PeerStatus.Role.REPLICA;
            case PASSIVE, INACTIVE -> PeerStatus.Role.LEARNER;
        };
    }

    public boolean isReplica(String member) {
        return types().get(member) == ActiveConfiguration.REPLICA;
    }

    public Set<String> others() {
        Set<String> others = types().keySet();
        others.remove(config.member());
        return others;
    }

    /**
     * Returns the other members that may have clients. A read replica that only this member cannot reach still serves, so
     * the leader's report decides. That is some seconds old, so a silent replica counts again as soon as it is reachable.
     */
    public Set<String> peers(StallRelay.Report report) {
        Set<String> peers = others();
        peers.removeIf(member -> (report.stalled().contains(member) && isReplica(member))
                || (report.silentReplicas().contains(member) && !isReachable(MemberId.from(member))));
        return peers;
    }

    /** Returns the other voters and learners, whether listed or only configured. */
    public List<MemberId> contacts() {
        return Stream.concat(config.members().stream().map(MemberAddress::id), others().stream()).distinct()
                .filter(member -> !isSelf(member) && !isReplica(member)).map(MemberId::from).toList();
    }

    /** Returns every process that may be the leader, even if the list is outdated. */
    List<MemberId> possibleLeaders() {
        return raft.getMembershipService().getMembers().stream().map(member -> member.id().id()).sorted()
                .filter(member -> !isSelf(member) && !isReplica(member)).map(MemberId::from).toList();
    }

    public boolean isReachable(MemberId member) {
        Member known = raft.getMembershipService().getMember(member);
        return isSelf(member.id()) || (known != null && known.isReachable());
    }

    private boolean isSelf(String member) {
        return member.equals(config.member());
    }

    /** Returns all members, ordered by id. */
    public List<MemberStatus> statuses(Set<String> stalled, Map<String, String> diverged, VersionAgreement versions) {
        List<MemberStatus> statuses = new ArrayList<>();
        types().forEach((id, type) -> statuses.add(new MemberStatus(id, addressOf(id), type == RaftMember.Type.ACTIVE,
                isReachable(MemberId.from(id)), stalled.contains(id), versions.of(id, isSelf(id)).orElse(null),
                type == ActiveConfiguration.REPLICA, diverged.get(id))));
        return statuses;
    }

    private @Nullable String addressOf(String member) {
        Member known = raft.getMembershipService().getMember(MemberId.from(member));
        if (known != null) {
            return new MemberAddress(member, known.address().host(), known.address().port()).address();
        }
        return config.members().stream().filter(named -> named.id().equals(member)).map(MemberAddress::address)
                .findFirst().orElse(null);
    }

    public List<MemberReachability.Entry> rollCall() {
        return types().entrySet().stream().map(one -> entryOf(MemberId.from(one.getKey()), one.getValue())).toList();
    }

    private MemberReachability.Entry entryOf(MemberId id, RaftMember.Type type) {
        RaftMemberContext known = raft.isLeader() ? raft.getCluster().getMemberState(id) : null;
        // A member that has acknowledged nothing to this leader counts as lacking everything.
        double lag = known == null ? Double.NaN : Math.max(0, raft.getCommitIndex() - known.getMatchIndex());
        return new MemberReachability.Entry(id.id(), type == RaftMember.Type.ACTIVE,
                type == ActiveConfiguration.REPLICA, isReachable(id),
                isSelf(id.id()) ? !raft.abstention().isOn() : raft.peers().counts(id), lag);
    }
}
