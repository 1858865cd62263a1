package dev.roster.server.store;

import java.time.Duration;
import java.util.List;

/** A failure of a store operation. Independent of HTTP. */
public abstract sealed class StoreException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    StoreException(String message) {
        super(message);
    }

    /** A command or its argument is out of range. Nothing was done. */
    public static final class InvalidCommandException extends StoreException {
        private static final long serialVersionUID = 1L;

        private final String field;
        private final String value;
        private final String expected;

        /** Names the field, what was given and what would be accepted. */
        public InvalidCommandException(String field, Object value, String expected) {
            super(field + " is " + value + ", expected " + expected);
            this.field = field;
            this.value = String.valueOf(value);
            this.expected = expected;
        }

        public String field() {
            return field;
        }

        /** Returns what was given. */
        public String value() {
            return value;
        }

        /** Returns what would be accepted. */
        public String expected() {
            return expected;
        }
    }

    /** Some members do not support the data version to be agreed on. Nothing was done. */
    public static final class DataVersionUnknownException extends StoreException {
        private static final long serialVersionUID = 1L;

        private final transient DataVersion version;
        private final transient List<String> members;

        public DataVersionUnknownException(DataVersion version, List<String> members) {
            super("data version " + version + " is not known to " + String.join(", ", members));
            this.version = version;
            this.members = List.copyOf(members);
        }

        public DataVersion version() {
            return version;
        }

        /** Returns the members that do not support it. */
        public List<String> members() {
            return members;
        }
    }

    /** A key that was to keep its value or its lease does not exist. Nothing was done. */
    public static final class KeyNotFoundException extends StoreException {
        private static final long serialVersionUID = 1L;

        private final transient Key key;

        public KeyNotFoundException(Key key) {
            super("no key " + key);
            this.key = key;
        }

        public Key key() {
            return key;
        }
    }

    /** A lease of this id exists already. Nothing was done. */
    public static final class LeaseExistsException extends StoreException {
        private static final long serialVersionUID = 1L;

        private final transient LeaseId lease;

        public LeaseExistsException(LeaseId lease) {
            super("lease " + lease + " exists");
            this.lease = lease;
        }

        public LeaseId lease() {
            return lease;
        }
    }

    /** A lease does not exist, or has ended. Nothing was done. */
    public static final class LeaseNotFoundException extends StoreException {
        private static final long serialVersionUID = 1L;

        private final transient LeaseId lease;

        public LeaseNotFoundException(LeaseId lease) {
            super("no lease " + lease);
            this.lease = lease;
        }

        public LeaseId lease() {
            return lease;
        }
    }

    /** No response arrived in time: the command may or may not be applied, now or later. */
    public static final class OutcomeUnknownException extends StoreException {
        private static final long serialVersionUID = 1L;

        public OutcomeUnknownException(String message) {
            super(message);
        }
    }

    /** This replica has not reached a revision. */
    public static final class RevisionAheadException extends StoreException {
        private static final long serialVersionUID = 1L;

        private final transient Revision current;

        public RevisionAheadException(Revision current) {
            super("revision is ahead of this replica, which is at " + current.value());
            this.current = current;
        }

        /** Returns the revision that it has reached. */
        public Revision current() {
            return current;
        }
    }

    /** A revision is no longer kept. */
    public static final class RevisionCompactedException extends StoreException {
        private static final long serialVersionUID = 1L;

        private final transient Revision oldest;

        public RevisionCompactedException(Revision oldest) {
            super("revision is compacted, the oldest kept is " + oldest.value());
            this.oldest = oldest;
        }

        /** Returns the oldest retained revision. */
        public Revision oldest() {
            return oldest;
        }
    }

    /** The state has reached its size limit. Nothing was done; reads, deletions and keep-alives still work. */
    public static final class StateFullException extends StoreException {
        private static final long serialVersionUID = 1L;

        private final String reason;
        private final long limitBytes;
        private final Duration retryAfter;

        public StateFullException(long limitBytes, Duration retryAfter) {
            this(limitBytes, retryAfter, "it has no room for such data");
        }

        /** @param reason why this write was rejected, in words that its caller may read */
        public StateFullException(long limitBytes, Duration retryAfter, String reason) {
            super("the store has reached its size limit, " + limitBytes + " bytes, and " + reason);
            this.reason = reason;
            this.limitBytes = limitBytes;
            this.retryAfter = retryAfter;
        }

        public String reason() {
            return reason;
        }

        /** Returns how many bytes keys, values and leases may take. */
        public long limitBytes() {
            return limitBytes;
        }

        /** Returns when to try again. */
        public Duration retryAfter() {
            return retryAfter;
        }
    }

    /** The disk of this member is nearly full. Nothing was done; reads go on. */
    public static final class StoreFullException extends StoreException {
        private static final long serialVersionUID = 1L;

        private final String reason;
        private final Duration retryAfter;

        public StoreFullException(Duration retryAfter) {
            this(retryAfter, "it has no room for such data");
        }

        /** @param reason why this write was rejected, in words that its caller may read */
        public StoreFullException(Duration retryAfter, String reason) {
            super("the disk of this member is nearly full, and " + reason);
            this.reason = reason;
            this.retryAfter = retryAfter;
        }

        public String reason() {
            return reason;
        }

        /** Returns when to try again. */
        public Duration retryAfter() {
            return retryAfter;
        }
    }

    /** The queue of proposals is full. Nothing was done. */
    public static final class StoreOverloadedException extends StoreException {
        private static final long serialVersionUID = 1L;

        private final Duration retryAfter;

        public StoreOverloadedException(Duration retryAfter) {
            super("too many commands are waiting");
            this.retryAfter = retryAfter;
        }

        /** Returns when to try again. */
        public Duration retryAfter() {
            return retryAfter;
        }
    }

    /** There is no leader, or the store is starting or stopping. Nothing was done. */
    public static sealed class StoreUnavailableException extends StoreException {
        private static final long serialVersionUID = 1L;

        private final Duration retryAfter;

        public StoreUnavailableException(Duration retryAfter) {
            this("the store has no leader now", retryAfter);
        }

        private StoreUnavailableException(String message, Duration retryAfter) {
            super(message);
            this.retryAfter = retryAfter;
        }

        /** Returns when to try again. */
        public Duration retryAfter() {
            return retryAfter;
        }
    }

    /** The change needs a format that members of the previous release cannot read. Nothing was done. */
    public static final class UpgradeInProgressException extends StoreUnavailableException {
        private static final long serialVersionUID = 1L;

        public UpgradeInProgressException() {
            super("an upgrade is in progress, and this change needs the new data format", Duration.ofSeconds(5));
        }
    }
}
