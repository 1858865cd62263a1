package dev.roster.server.kv;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Revision;
import org.jspecify.annotations.Nullable;

/** Why something was not done with keys, beside the reasons that the store has. Carries facts, knows no protocol. */
public abstract sealed class KeyException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    KeyException(String message) {
        super(message);
    }

    /** The operations of a transaction that would run write a key more than once. */
    public static final class DuplicateKeyException extends KeyException {

        private static final long serialVersionUID = 1L;

        /** Makes the exception. */
        public DuplicateKeyException() {
            super("the transaction puts a key that another of its operations puts or deletes: write each key once");
        }
    }

    /** An answer would hold too much. Nothing was changed. */
    public static final class AnswerTooLargeException extends KeyException {

        private static final long serialVersionUID = 1L;

        /** Makes the exception. */
        public AnswerTooLargeException(int mostKeys, int mostBytes) {
            super("the answer would have more than " + mostKeys + " keys or " + mostBytes
                    + " bytes: ask for a smaller range, or read it in pages");
        }
    }

    /** A namespace has as many keys, or bytes in them, as its quota allows. */
    public static final class QuotaExceededException extends KeyException {

        private static final long serialVersionUID = 1L;

        private final String quota;
        private final long limit;

        /** Makes the exception. */
        public QuotaExceededException(NamespaceName namespace, String quota, long limit) {
            super("namespace " + namespace + " would exceed its quota " + quota + " of " + limit
                    + ": delete keys, or have an admin raise the quota");
            this.quota = quota;
            this.limit = limit;
        }

        /** Returns which it is, {@code keys} or {@code keyBytes}. */
        public String quota() {
            return quota;
        }

        /** Returns what the quota allows. */
        public long limit() {
            return limit;
        }
    }

    /** A key is not as a write expects it to be. */
    public static final class ConditionFailedException extends KeyException {

        private static final long serialVersionUID = 1L;

        private final transient @Nullable KeyValue current;
        private final transient Revision revision;

        /** Makes the exception. */
        public ConditionFailedException(Key key, @Nullable KeyValue current, Revision revision) {
            super("key " + key + " is not as expected: "
                    + (current == null
                            ? "it does not exist"
                            : "it was last written at revision " + current.modified().value()));
            this.current = current;
            this.revision = revision;
        }

        /** Returns the key as it is, null if it does not exist. */
        public @Nullable KeyValue current() {
            return current;
        }

        /** Returns the revision at which it is so. */
        public Revision revision() {
            return revision;
        }
    }

    /** The key by which somebody has campaigned is gone, or is another one by now. */
    public static final class NotLeaderException extends KeyException {

        private static final long serialVersionUID = 1L;

        /** Makes the exception. */
        public NotLeaderException(Key key) {
            super("the campaign by key " + key + " has ended: campaign again");
        }
    }

    /** This member, or the caller at it, has as many watches as it may. */
    public static final class TooManyWatchesException extends KeyException {

        private static final long serialVersionUID = 1L;

        /** Makes the exception. */
        public TooManyWatchesException(int most) {
            this("this member", most);
        }

        TooManyWatchesException(String who, int most) {
            super(who + " has " + most + " watches of keys: close some, watch prefixes, or ask another member");
        }
    }
}
