package dev.roster.console.overview;

import dev.roster.api.cluster.ClusterStatus;
import dev.roster.api.config.AdoptionSummary;
import dev.roster.api.config.ChangeSet;
import dev.roster.api.config.ChangeSetVerdict;
import dev.roster.api.overview.Overview;
import dev.roster.api.overview.OverviewCounts;
import dev.roster.api.overview.RecentChange;
import dev.roster.api.registry.ConcernKind;
import dev.roster.api.registry.ServiceConcern;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the page shows.
 *
 * @param owner whose services and items, null for everybody's
 * @param keys how many the user may read, in all trees; they have no owner
 * @param cluster as the answering member sees it, null for those who have no role everywhere
 */
record OverviewPage(Overview state, @Nullable String owner, long keys, List<RecentChange> changes,
        @Nullable ClusterStatus cluster) {
    private static final int MAX_DOUBTFUL = 5;

    /** Whether nothing has been put into the namespace yet. */
    public boolean isEmpty() {
        OverviewCounts counts = state.counts();
        return owner == null && keys + counts.services() + counts.items() + counts.attention() + counts.underWay() == 0;
    }

    /** Whether callers notice, or somebody only should look. */
    public boolean isDown(ServiceConcern concern) {
        return Boolean.TRUE.equals(concern.lost()) || concern.kind().compareTo(ConcernKind.DOWN) <= 0;
    }

    /** Those that were not published at their time. */
    public List<ChangeSet> failed() {
        return state.changeSets().stream().filter(set -> set.failure() != null).toList();
    }

    /** Those that wait for a review, a time or a click. */
    public List<ChangeSet> waiting() {
        return state.changeSets().stream().filter(set -> set.failure() == null).toList();
    }

    /** The items for which a client waits for a restart, or overrides a changed property. They need attention. */
    public List<AdoptionSummary> untried() {
        return ineffective().limit(state.counts().untriedItems()).toList();
    }

    /** The first of the other items with a property that is not known to be in effect. */
    public List<AdoptionSummary> doubtful() {
        return ineffective().skip(state.counts().untriedItems()).limit(MAX_DOUBTFUL).toList();
    }

    /** How many more of those there are. */
    public int moreDoubtful() {
        return state.counts().ineffectiveItems() - state.counts().untriedItems() - doubtful().size();
    }

    private Stream<AdoptionSummary> ineffective() {
        return state.ineffectiveItems() == null ? Stream.empty() : state.ineffectiveItems().stream();
    }

    public long approvals(ChangeSet set) {
        return set.verdicts().stream().filter(ChangeSetVerdict::approved).count();
    }

    /** How much of what needs attention is not listed. */
    public int unlisted() {
        return state.counts().attention() - state.services().size() - state.items().size() - failed().size()
                - untried().size() - state.locks().size();
    }

    /** Members that the answering one does not hear from. */
    public long unreachable() {
        return cluster == null ? 0 : cluster.members().stream().filter(member -> !member.reachable()).count();
    }
}
