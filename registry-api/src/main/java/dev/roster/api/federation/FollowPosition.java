package dev.roster.api.federation;

import org.jspecify.annotations.Nullable;

/**
 * The replication position of a following data center.
 *
 * @param history names the cluster whose revision it is, and what the follower may read of it
 * @param revision the revision up to which everything was sent, or that of the snapshot which is being sent
 * @param after where the snapshot continues, null unless one is being sent
 */
public record FollowPosition(String history, long revision, @Nullable String after) {}
