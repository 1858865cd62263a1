package dev.roster.server.config.changeset;

import dev.roster.server.config.ItemName;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.problem.ReportedException;
import java.util.Locale;

/** An operation on a change set failed. Nothing was changed. */
@SuppressWarnings("serial")
public abstract sealed class ChangeSetException extends ReportedException {
    ChangeSetException(ProblemKind kind, String detail) {
        super(ProblemReport.of(kind, detail));
    }

    ChangeSetException(ProblemReport report) {
        super(report);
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

    /** The change set is not in a state in which this can be done. */
    public static final class ChangeSetStateException extends ChangeSetException {
        ChangeSetStateException(ChangeSetKey key, ChangeSet.Status status, String needed) {
            super(ProblemKind.CONFLICT, "Change set " + key + " is "
                    + status.name().toLowerCase(Locale.ROOT).replace('_', ' ') + "; it must be " + needed);
        }

        ChangeSetStateException(ChangeSetKey key, String predicate) {
            super(ProblemKind.CONFLICT, "Change set " + key + " " + predicate);
        }
    }

    /** The change set has no draft of the item. */
    public static final class DraftNotFoundException extends ChangeSetException {
        DraftNotFoundException(ChangeSetKey key, ItemName item) {
            super(ProblemKind.DRAFT_NOT_FOUND, "Change set " + key + " has no draft of " + item);
        }
    }

    /** The change set has fewer approvals than the namespace requires. */
    public static final class NotApprovedException extends ChangeSetException {
        NotApprovedException(ChangeSetKey key, long approvals, int needed) {
            super(ProblemKind.REVIEW_REQUIRED, "Change set " + key + " has " + approvals + " of " + needed
                    + " approvals by users other than its authors");
        }
    }

    /** A change set's writers may not approve it, unless the namespace allows self-approval. */
    public static final class OwnApprovalException extends ChangeSetException {
        OwnApprovalException(ChangeSetKey key, String reviewer, String author) {
            super(ProblemKind.REVIEW_REQUIRED, "Change set " + key + " must be approved by users other than its authors"
                    + (reviewer.equals(author) ? "" : ", and " + reviewer + " counts as the same person as " + author));
        }
    }

    /** The namespace has reached its limit of open change sets. */
    public static final class TooManyChangeSetsException extends ChangeSetException {
        TooManyChangeSetsException(ChangeSetKey key) {
            super(ProblemKind.CONFLICT, "Namespace " + key.namespace() + " has " + ChangeSets.MAX_OPEN
                    + " open change sets: publish or abandon some first");
        }
    }
}
