package dev.roster.api.overview;

import dev.roster.api.cluster.ClusterSpace;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What needs attention in all namespaces. It lists and counts only what the caller may read.
 *
 * @param revision the minimum store revision that this reflects
 * @param total how many namespaces match the query, listed or not
 * @param inNeed how many of them have a finding
 * @param counts the sums of all that match
 * @param findings the worst findings of all that match, the worst first
 * @param namespaces the requested page of them
 * @param inProgress the rollouts and temporary log levels of all that match, as many as findings were asked for
 * @param space the largest users of a store that is 80 % full or whose disk is nearly full; otherwise null
 * @param applications null unless they were asked for
 * @param tasks up to 100 changes that wait for the caller, the longest waiting first
 */
public record GlobalOverview(long revision, int total, int inNeed, OverviewCounts counts, List<Finding> findings,
        List<NamespaceStatus> namespaces, @Nullable InProgress inProgress, @Nullable ClusterSpace space,
        @Nullable ApplicationListing applications,
        @Nullable List<ReviewTask> tasks) {

    public GlobalOverview {
        findings = List.copyOf(findings);
        namespaces = List.copyOf(namespaces);
    }
}
