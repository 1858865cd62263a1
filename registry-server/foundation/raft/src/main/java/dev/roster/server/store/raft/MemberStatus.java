package dev.roster.server.store.raft;

import org.jspecify.annotations.Nullable;

/**
 * A member as another sees it.
 *
 * @param id its name
 * @param address {@code host:port} at which other members reach it; null if unknown
 * @param voter whether it has a vote; a learner has none
 * @param reachable whether the reporting member can reach it; true for the reporting member itself
 * @param stalled whether it takes no part in replication: see {@code StallWatch}; also if it has diverged
 * @param version the version that it reports; null if it is unreachable or runs the first version, which reports none
 * @param replica whether it is a read replica, which never gets a vote
 * @param divergence how its data differs from the majority's, or null; see {@code Divergence}
 */
public record MemberStatus(String id, @Nullable String address, boolean voter, boolean reachable, boolean stalled,
        @Nullable MemberVersion version, boolean replica, @Nullable String divergence) {}
