package dev.roster.api.federation;

import java.time.Duration;
import java.util.List;

/**
 * One response to a follower: what has changed since its position, or a part of a snapshot. Each instance and item is
 * named once.
 *
 * @param datacenter name of the data center that responds
 * @param position the position for the next request
 * @param snapshot whether it is a part of a snapshot; what no part of that revision names is gone
 * @param current whether all changes that were acknowledged when the wait ended have been sent
 * @param waited for how long the request waited for a change
 * @param instances instances as they are at the position
 * @param items items as they are at the position
 * @param refused what the follower has asked for and may not read, each as {@code services/<namespace>} or {@code configs/<namespace>}
 */
public record FollowedChanges(String datacenter, FollowPosition position, boolean snapshot, boolean current,
        Duration waited, List<FollowedInstance> instances, List<FollowedItem> items, List<String> refused) {
    public FollowedChanges {
        instances = List.copyOf(instances);
        items = List.copyOf(items);
        refused = List.copyOf(refused);
    }
}
