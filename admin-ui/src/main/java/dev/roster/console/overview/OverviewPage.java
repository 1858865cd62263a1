package dev.roster.console.overview;

import dev.roster.api.config.AdoptionSummary;
import dev.roster.api.config.ChangeSet;
import dev.roster.api.overview.ExpiringToken;
import dev.roster.api.overview.FailingStore;
import dev.roster.api.overview.Finding;
import dev.roster.api.overview.Overview;
import dev.roster.api.overview.OverviewCounts;
import dev.roster.api.overview.RequestFailure;
import dev.roster.api.overview.RolloutEvent;
import dev.roster.api.rollout.ChangeRegression;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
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

    /** What needs attention: requests, publications, rollouts, stores, Git, services, items, change sets, locks and tokens, each the worst first. */
    List<Finding> findings() {
        String ns = state.namespace();
        List<ChangeRegression> regressions = Objects.requireNonNullElse(state.regressions(), List.of());
        List<RequestFailure> failures = Objects.requireNonNullElse(state.failures(), List.of());
        return Stream
                .of(failures.stream().map(one -> Finding.of(ns, one, regressions)),
                        regressions.stream().filter(one -> failures.stream().noneMatch(other -> other.includes(one)))
                                .map(one -> Finding.of(ns, one)),
                        Objects.requireNonNullElse(state.rollbacks(), List.<RolloutEvent>of()).stream()
                                .map(one -> Finding.of(ns, one)),
                        Objects.requireNonNullElse(state.stores(), List.<FailingStore>of()).stream()
                                .map(one -> Finding.of(ns, one)),
                        Stream.ofNullable(state.gitFailure()).map(one -> Finding.of(ns, one)),
                        state.services().stream()
                                .map(one -> Finding.of(ns, one.name(), one.concern())
                                        .withOriginalName(one.originalName())),
                        Stream.concat(state.items().stream(), untried().stream()).map(item -> Finding.of(ns, item)),
                        failed().stream().map(set -> Finding.of(ns, set)), state.locks().stream().map(Finding::of),
                        Objects.requireNonNullElse(state.tokens(), List.<ExpiringToken>of()).stream()
                                .map(one -> Finding.of(ns, one)))
                .flatMap(Function.identity()).toList();
    }

    /** Those that were not published at their time. */
    private List<ChangeSet> failed() {
        return state.changeSets().stream().filter(set -> set.failure() != null).toList();
    }

    /** Those that wait for a review, a time or a click. */
    public List<ChangeSet> waiting() {
        return state.changeSets().stream().filter(set -> set.failure() == null).toList();
    }

    /** The items for which a client waits for a restart, or overrides a changed property. They need attention. */
    private List<AdoptionSummary> untried() {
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
        return set.verdicts().stream().filter(verdict -> verdict.approved() && verdict.held() == null).count();
    }
}
