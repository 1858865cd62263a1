package dev.roster.api.cluster;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The cluster as one member sees it.
 *
 * @param cluster random id of the cluster, null until its members have found each other
 * @param member id of the responding member
 * @param leader id of the leader, null while there is none
 * @param term Raft term
 * @param revision the last store revision that the responding member has applied
 * @param members all members, ordered by id
 * @param dataVersion newest data version that all members have agreed to write
 * @param finalized false after an upgrade, until it is finalized; null from a member
 *     that has not caught up
 * @param disagreement a difference between the members' data for which no majority agrees, or null
 * @param finalizesAt when the upgrade finalizes itself if all members stay healthy, by the responding member's
 *     settings; null if nothing is due
 */
public record ClusterStatus(@Nullable String cluster, String member, @Nullable String leader, long term, long revision,
        List<Member> members, @Nullable Integer dataVersion, @Nullable Boolean finalized,
        @Nullable String disagreement, @Nullable Instant finalizesAt) {

    public ClusterStatus {
        members = List.copyOf(members);
    }

    /**
     * A member.
     *
     * @param id its id
     * @param address host and port under which the other members reach it; null for one that was added and never heard from
     * @param voter whether it has a vote; a learner takes the state from the leader and has none
     * @param reachable whether the responding member hears from it
     * @param version its server version, null if not reported
     * @param dataVersion newest data version that it knows; null if it is unreachable
     * @param stalled whether it has been behind, cut off or blocked for 10 s, or has diverged
     * @param replica whether it is a read replica, which never gets a vote
     * @param divergence how its data differs from the majority's, so that it serves no client; otherwise null
     * @param clockErrorSeconds how far its clock is ahead of the time that the cluster uses; null unless it is wrong
     */
    public record Member(String id, @Nullable String address, boolean voter, boolean reachable,
            @Nullable String version, @Nullable Integer dataVersion, @Nullable Boolean stalled,
            @Nullable Boolean replica, @Nullable String divergence, @Nullable Long clockErrorSeconds) {

        /** Creates a member that reports no version information. */
        public Member(String id, @Nullable String address, boolean voter, boolean reachable) {
            this(id, address, voter, reachable, null, null, null, null, null, null);
        }
    }
}
