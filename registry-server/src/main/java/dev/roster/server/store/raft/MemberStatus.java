package dev.roster.server.store.raft;

import org.jspecify.annotations.Nullable;

/**
 * A member as another sees it.
 *
 * @param id its name
 * @param address host and port under which the others reach it, {@code host:port}; null for one that was never heard from
 * @param voter whether it has a vote; a learner has none
 * @param reachable whether the member that tells hears from it; true for itself
 * @param stalled whether it stays behind the leader without progress; see {@link StallWatch}
 * @param version what it says of its program; null while it does not: it is away, or as old as the first version
 */
public record MemberStatus(String id, @Nullable String address, boolean voter, boolean reachable, boolean stalled,
        @Nullable MemberVersion version) {}
