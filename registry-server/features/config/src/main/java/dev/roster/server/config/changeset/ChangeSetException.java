package dev.roster.server.config.changeset;

import dev.roster.server.config.ItemName;

/** An operation on a change set failed. Nothing was changed. */
public abstract sealed class ChangeSetException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient ChangeSetKey key;

    ChangeSetException(ChangeSetKey key, String message) {
        super(message);
        this.key = key;
    }

    public ChangeSetKey key() {
        return key;
    }

    /** The change set was modified since the caller read it. */
    public static final class ChangeSetMismatchException extends ChangeSetException {
        private static final long serialVersionUID = 1L;

        private final long currentNumber;

        ChangeSetMismatchException(ChangeSetKey key, long currentNumber) {
            super(key, "change set " + key + " has number " + currentNumber);
            this.currentNumber = currentNumber;
        }

        /** Returns the number that the change set has now. */
        public long currentNumber() {
            return currentNumber;
        }
    }

    /** There is no such change set, or it is no longer kept. */
    public static final class ChangeSetNotFoundException extends ChangeSetException {
        private static final long serialVersionUID = 1L;

        ChangeSetNotFoundException(ChangeSetKey key) {
            super(key, "no change set " + key);
        }
    }

    /** The change set is not in a state in which this can be done. */
    public static final class ChangeSetStateException extends ChangeSetException {
        private static final long serialVersionUID = 1L;

        private final ChangeSet.Status status;
        private final String needed;

        ChangeSetStateException(ChangeSetKey key, ChangeSet.Status status, String needed) {
            super(key, "change set " + key + " is " + status + ", needed is " + needed);
            this.status = status;
            this.needed = needed;
        }

        /** Returns the state that it is in. */
        public ChangeSet.Status status() {
            return status;
        }

        /** Returns a human-readable description of the required state. */
        public String needed() {
            return needed;
        }
    }

    /** The change set has no draft of the item. */
    public static final class DraftNotFoundException extends ChangeSetException {
        private static final long serialVersionUID = 1L;

        private final transient ItemName item;

        DraftNotFoundException(ChangeSetKey key, ItemName item) {
            super(key, "change set " + key + " has no draft of " + item);
            this.item = item;
        }

        public ItemName item() {
            return item;
        }
    }

    /** The change set has fewer approvals than the namespace requires. */
    public static final class NotApprovedException extends ChangeSetException {
        private static final long serialVersionUID = 1L;

        private final long approvals;
        private final int needed;

        NotApprovedException(ChangeSetKey key, long approvals, int needed) {
            super(key, "change set " + key + " has " + approvals + " of " + needed + " approvals");
            this.approvals = approvals;
            this.needed = needed;
        }

        public long approvals() {
            return approvals;
        }

        public int needed() {
            return needed;
        }
    }

    /** A change set's writers may not approve it, unless the namespace allows self-approval. */
    public static final class OwnApprovalException extends ChangeSetException {
        private static final long serialVersionUID = 1L;

        private final String explanation;

        OwnApprovalException(ChangeSetKey key, String reviewer, String author) {
            super(key, "change set " + key + " must be approved by users other than its authors");
            this.explanation = reviewer.equals(author) ? "" : ", and " + reviewer + " counts as the same person as " + author;
        }

        /** Returns a clause to append if the reviewer's name is not the author's, otherwise nothing. */
        public String explanation() {
            return explanation;
        }
    }

    /** The namespace has reached its limit of open change sets. */
    public static final class TooManyChangeSetsException extends ChangeSetException {
        private static final long serialVersionUID = 1L;

        TooManyChangeSetsException(ChangeSetKey key) {
            super(key, "namespace " + key.namespace() + " has " + ChangeSets.MAX_OPEN + " open change sets");
        }
    }
}
