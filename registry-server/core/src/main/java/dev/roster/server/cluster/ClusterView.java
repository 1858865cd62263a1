package dev.roster.server.cluster;

import dev.roster.server.store.DataVersion;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** This member's view of the cluster. Thread-safe; never blocks. */
@FunctionalInterface
public interface ClusterView {

    /** Returns the current state; its parts are read at about the same time. */
    ClusterState state();

    /** Returns whether this member leads; may be cheaper than {@link #state}. */
    default boolean isLeader() {
        return state().isLedByMember();
    }

    /**
     * The cluster as one member sees it at one moment.
     *
     * @param cluster random id of the cluster, null until its members have found each other
     * @param member id of this member
     * @param leader id of the leader, null while there is none or this member does not know it
     * @param term Raft term; 0 without Raft
     * @param revision store revision that this member has applied
     * @param members all members, this one included, ordered by id
     * @param dataVersion newest data version that all members have agreed to write
     * @param caughtUp whether this member has, since it started, applied everything that was committed when it met the
     *     leader
     */
    record ClusterState(@Nullable String cluster, String member, @Nullable String leader, long term, long revision,
            List<ClusterMember> members, int dataVersion, boolean caughtUp) {
        public ClusterState {
            members = List.copyOf(members);
        }

        /** Returns whether this member leads. */
        public boolean isLedByMember() {
            return member.equals(leader);
        }

        /** Returns whether the cluster writes the newest data version that this member supports. */
        public boolean isFinalized() {
            return dataVersion >= DataVersion.NEWEST.number();
        }

        /** Returns whether this member is a read replica. */
        public boolean isReplica() {
            return members.stream().anyMatch(one -> one.replica() && one.id().equals(member));
        }

        /** Returns whether this member can serve: it knows a leader, has caught up, and is not stalled. */
        public boolean isReady() {
            return leader != null && caughtUp
                    && members.stream().noneMatch(one -> one.stalled() && one.id().equals(member));
        }

        /** Returns whether a quorum would survive the loss of one more voter, as seen from this member. */
        public boolean canSpareAMember() {
            long voters = members.stream().filter(ClusterMember::voter).count();
            long there = members.stream().filter(ClusterMember::voter).filter(one -> one.reachable() && !one.stalled())
                    .count();
            return voters <= 1 || there - 1 > voters / 2;
        }
    }

    /**
     * A member of the cluster.
     *
     * @param id its id
     * @param address host and port under which the other members reach it, {@code host:port}; null for one that was
     *     added and never heard from
     * @param voter whether it has a vote; a learner has none
     * @param reachable whether this member hears from it; true for itself
     * @param version its server version, null if not reported
     * @param dataVersion the newest data version that it supports, null if not reported: it is unreachable or runs the
     *     first release
     * @param stalled whether it has stayed behind the leader for 10 s without progress
     * @param replica whether it is a read replica, which never gets a vote
     */
    record ClusterMember(String id, @Nullable String address, boolean voter, boolean reachable,
            @Nullable String version, @Nullable Integer dataVersion, boolean stalled, boolean replica) {

        /** Creates a voter or learner. */
        public ClusterMember(String id, @Nullable String address, boolean voter, boolean reachable,
                @Nullable String version, @Nullable Integer dataVersion, boolean stalled) {
            this(id, address, voter, reachable, version, dataVersion, stalled, false);
        }

        /** Creates a member that is not stalled. */
        public ClusterMember(String id, @Nullable String address, boolean voter, boolean reachable,
                @Nullable String version, @Nullable Integer dataVersion) {
            this(id, address, voter, reachable, version, dataVersion, false);
        }

        /** Returns {@code voter}, {@code learner} or {@code replica}. */
        public String role() {
            return voter ? "voter" : replica ? "replica" : "learner";
        }
    }
}
