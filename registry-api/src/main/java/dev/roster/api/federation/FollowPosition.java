package dev.roster.api.federation;

import org.jspecify.annotations.Nullable;

/**
 * How far a follower has come.
 *
 * @param history names the cluster whose revision it is, and what the follower may read of it
 * @param revision the revision up to which everything was told, or that of the snapshot which is being told
 * @param after where the snapshot goes on, null unless one is being told
 */
public record FollowPosition(String history, long revision, @Nullable String after) {}
