package dev.roster.console.overview;

import dev.roster.api.config.AdoptionSummary;
import dev.roster.api.config.ChangeSet;
import dev.roster.api.overview.Finding;
import dev.roster.api.overview.Overview;
import dev.roster.api.overview.OverviewCounts;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the page shows.
 *
 * @param owner whose services and items, null for everybody's
 * @param keys how many the user may read, in all trees; they have no owner
 */
record OverviewPage(Overview state, @Nullable String owner, long keys) {
    private static final int MAX_DOUBTFUL = 5;

    /** Whether nothing has been put into the namespace yet. */
    public boolean isEmpty() {
        OverviewCounts counts = state.counts();
        return owner == null && keys + counts.services() + counts.items() + counts.attention() + counts.underWay() == 0;
    }

    List<Finding> findings() {
        return Objects.requireNonNullElse(state.findings(), List.of());
    }

    /** Those that wait for a review, a time or a click. */
    public List<ChangeSet> waiting() {
        return state.changeSets().stream().filter(set -> set.failure() == null).toList();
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
        return set.verdicts().stream().filter(verdict -> verdict.approved() && verdict.held() == null).count();
    }
}
