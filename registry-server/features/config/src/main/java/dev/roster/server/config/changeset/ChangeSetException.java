package dev.roster.server.config.changeset;

import dev.roster.server.config.ItemName;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.problem.ReportedException;
import java.util.Locale;

/** An operation on a change set failed. Nothing was changed. */
@SuppressWarnings("serial")
public sealed class ChangeSetException extends ReportedException {
    ChangeSetException(ProblemKind kind, String detail) {
        super(ProblemReport.of(kind, detail));
    }

    ChangeSetException(ProblemReport report) {
        super(report);
    }

    /** The change set is not in a state in which this can be done. */
    static ChangeSetException wrongState(ChangeSetKey key, ChangeSet.Status status, String needed) {
        return new ChangeSetException(ProblemKind.CONFLICT, "Change set " + key + " is "
                + status.name().toLowerCase(Locale.ROOT).replace('_', ' ') + "; it must be " + needed);
    }

    static ChangeSetException wrongState(ChangeSetKey key, String predicate) {
        return new ChangeSetException(ProblemKind.CONFLICT, "Change set " + key + " " + predicate);
    }

    /** The change set has no draft of the item. */
    static ChangeSetException noDraft(ChangeSetKey key, ItemName item) {
        return new ChangeSetException(ProblemKind.DRAFT_NOT_FOUND, "Change set " + key + " has no draft of " + item);
    }

    /** The change set has fewer approvals than the namespace requires. */
    static ChangeSetException notApproved(ChangeSetKey key, long approvals, int needed) {
        return new ChangeSetException(ProblemKind.REVIEW_REQUIRED,
                "Change set " + key + " has " + approvals + " of " + needed
                        + " approvals by users other than its authors");
    }

    /** A change set's writers may not approve it, unless the namespace allows self-approval. */
    static ChangeSetException ownApproval(ChangeSetKey key, String reviewer, String author) {
        return new ChangeSetException(ProblemKind.REVIEW_REQUIRED,
                "Change set " + key + " must be approved by users other than its authors"
                        + (reviewer.equals(author)
                                ? ""
                                : ", and " + reviewer + " counts as the same person as " + author));
    }

    /** The namespace has reached its limit of open change sets. */
    static ChangeSetException tooMany(ChangeSetKey key) {
        return new ChangeSetException(ProblemKind.CONFLICT,
                "Namespace " + key.namespace() + " has " + ChangeSets.MAX_OPEN
                        + " open change sets: publish or abandon some first");
    }

    /** The change set was modified since the caller read it. */
    public static final class ChangeSetMismatchException extends ChangeSetException {
        ChangeSetMismatchException(ChangeSetKey key, long currentNumber) {
            super(ProblemReport.of(ProblemKind.VERSION_MISMATCH, "Change set " + key + " has number " + currentNumber)
                    .withCurrentVersion(currentNumber));
        }
    }

    /** There is no such change set, or it is no longer kept. */
    public static final class ChangeSetNotFoundException extends ChangeSetException {
        ChangeSetNotFoundException(ChangeSetKey key) {
            super(ProblemKind.CHANGE_SET_NOT_FOUND, "There is no change set " + key);
        }
    }
}
