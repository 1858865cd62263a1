package dev.roster.api.cluster;

import java.util.List;

/**
 * How near the members are to their limits.
 *
 * @param members those that have responded, ordered by id; one that is unreachable is left out
 */
public record ClusterUsage(List<MemberUsage> members) {

    public ClusterUsage {
        members = List.copyOf(members);
    }
}
