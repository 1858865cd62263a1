package dev.roster.console.overview;

import dev.roster.api.overview.Finding;
import dev.roster.api.overview.RequestFailure;
import dev.roster.api.registry.ConcernKind;
import dev.roster.api.registry.ServiceConcern;
import dev.roster.console.activity.ActivityRow;
import dev.roster.console.activity.ActivityRows;
import dev.roster.console.session.Rights;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A row of the table of what needs attention.
 *
 * @param lastChange the one before requests began to fail, or null
 */
record FindingRow(Finding finding, @Nullable ActivityRow lastChange) {

    static List<FindingRow> of(List<Finding> findings, ActivityRows rows, Rights rights) {
        return findings
                .stream().map(one -> new FindingRow(one,
                        Optional.ofNullable(one.failure()).map(RequestFailure::lastChange)
                                .map(change -> rows.of(change, rights, one.namespace(), one.name())).orElse(null)))
                .toList();
    }

    /** Whether callers of a service are affected, as opposed to a warning. */
    public boolean isDown() {
        ServiceConcern concern = finding.concern();
        if (finding.failure() != null) {
            return true;
        }
        if (finding.regression() != null) {
            return !finding.regression().undone();
        }
        return concern != null
                && (Boolean.TRUE.equals(concern.lost()) || concern.callers() != null
                        || concern.kind().compareTo(ConcernKind.DOWN) <= 0);
    }
}
