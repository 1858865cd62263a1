package dev.roster.api.federation;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The links of a cluster to other data centers.
 *
 * @param name what the others call this one, null if it has no name
 * @param follows those that it follows, in the configured order of failover
 * @param followers those that may follow it, ordered by name
 */
public record DataCenters(@Nullable String name, List<FollowedDataCenter> follows, List<DataCenterLink> followers) {
    public DataCenters {
        follows = List.copyOf(follows);
        followers = List.copyOf(followers);
    }
}
