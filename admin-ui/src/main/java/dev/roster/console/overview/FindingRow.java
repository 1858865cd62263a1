package dev.roster.console.overview;

import dev.roster.api.overview.Finding;
import dev.roster.api.registry.ConcernKind;
import dev.roster.api.registry.ServiceConcern;

/** A row of the table of what needs attention. */
record FindingRow(Finding finding) {

    /** Whether callers of a service are affected, as opposed to a warning. */
    public boolean isDown() {
        ServiceConcern concern = finding.concern();
        if (finding.regression() != null) {
            return !finding.regression().undone();
        }
        return concern != null
                && (Boolean.TRUE.equals(concern.lost()) || concern.callers() != null
                        || concern.kind().compareTo(ConcernKind.DOWN) <= 0);
    }
}
