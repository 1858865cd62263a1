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
     * @param disagreement a difference between the members' data for which no majority agrees, or null
     */
    record ClusterState(@Nullable String cluster, String member, @Nullable String leader, long term, long revision,
            List<ClusterMember> members, int dataVersion, boolean caughtUp, @Nullable String disagreement) {

        public ClusterState {
            members = List.copyOf(members);
        }

        /** Creates a state without a disagreement. */
        public ClusterState(@Nullable String cluster, String member, @Nullable String leader, long term, long revision,
                List<ClusterMember> members, int dataVersion, boolean caughtUp) {
            this(cluster, member, leader, term, revision, members, dataVersion, caughtUp, null);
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
                    && !isStalled();
        }

        /** Returns whether this member is stalled. */
        public boolean isStalled() {
            return members.stream().anyMatch(one -> one.stalled() && one.id().equals(member));
        }

        /** Returns whether this member's data differs from the majority's. */
        public boolean hasDiverged() {
            return members.stream().anyMatch(one -> one.divergence() != null && one.id().equals(member));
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
     * @param dataVersion the newest data version that it supports, null if it is unreachable
     * @param stalled whether it has been behind, cut off or blocked for 10 s, or has diverged
     * @param replica whether it is a read replica, which never gets a vote
     * @param divergence how its data differs from the majority's, or null
     */
    record ClusterMember(String id, @Nullable String address, boolean voter, boolean reachable,
            @Nullable String version, @Nullable Integer dataVersion, boolean stalled, boolean replica,
            @Nullable String divergence) {

        /** Creates a member that has not diverged. */
        public ClusterMember(String id, @Nullable String address, boolean voter, boolean reachable,
                @Nullable String version, @Nullable Integer dataVersion, boolean stalled, boolean replica) {
            this(id, address, voter, reachable, version, dataVersion, stalled, replica, null);
        }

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
