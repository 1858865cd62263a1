package dev.roster.server.kv;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Revision;
import org.jspecify.annotations.Nullable;

/** Key-value failures other than those of the store. Protocol-independent. */
public abstract sealed class KeyException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    KeyException(String message) {
        super(message);
    }

    /** The operations of a transaction that would run write a key more than once. */
    public static final class DuplicateKeyException extends KeyException {

        private static final long serialVersionUID = 1L;

        public DuplicateKeyException() {
            super("the transaction puts a key that another of its operations puts or deletes: write each key once");
        }
    }

    /** The response would be too large. Nothing was changed. */
    public static final class AnswerTooLargeException extends KeyException {

        private static final long serialVersionUID = 1L;

        public AnswerTooLargeException(int mostKeys, int mostBytes) {
            super("the response would have more than " + mostKeys + " keys or " + mostBytes
                    + " bytes: ask for a smaller range, or read it in pages");
        }
    }

    /** A namespace has as many keys, or bytes in them, as its quota allows. */
    public static final class QuotaExceededException extends KeyException {

        private static final long serialVersionUID = 1L;

        private final String quota;
        private final long limit;

        public QuotaExceededException(NamespaceName namespace, String quota, long limit) {
            super("namespace " + namespace + " would exceed its quota " + quota + " of " + limit
                    + ": delete keys, or have an admin raise the quota");
            this.quota = quota;
            this.limit = limit;
        }

        /** Returns the name of the quota, {@code keys} or {@code keyBytes}. */
        public String quota() {
            return quota;
        }

        public long limit() {
            return limit;
        }
    }

    /** A condition of a write does not hold. */
    public static final class ConditionFailedException extends KeyException {

        private static final long serialVersionUID = 1L;

        private final transient @Nullable KeyValue current;
        private final transient Revision revision;

        public ConditionFailedException(Key key, @Nullable KeyValue current, Revision revision) {
            super("key " + key + " is not as expected: "
                    + (current == null
                            ? "it does not exist"
                            : "it was last written at revision " + current.modified().value()));
            this.current = current;
            this.revision = revision;
        }

        /** Returns the current key, null if it does not exist. */
        public @Nullable KeyValue current() {
            return current;
        }

        /** Returns the revision at which the condition failed. */
        public Revision revision() {
            return revision;
        }
    }

    /** The candidate's key was deleted or recreated. */
    public static final class NotLeaderException extends KeyException {

        private static final long serialVersionUID = 1L;

        public NotLeaderException(Key key) {
            super("the campaign by key " + key + " has ended: campaign again");
        }
    }

    /** The member's or the caller's limit of watches is reached. */
    public static final class TooManyWatchesException extends KeyException {

        private static final long serialVersionUID = 1L;

        public TooManyWatchesException(int most) {
            this("this member", most);
        }

        TooManyWatchesException(String who, int most) {
            super(who + " has " + most + " watches of keys: close some, watch prefixes, or ask another member");
        }
    }
}
