package dev.roster.server.coordination;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.coordination.Counters.CounterKey;
import java.time.Duration;

/** A coordination operation failed. Nothing was changed. */
public abstract sealed class CoordinationException extends RuntimeException
        permits CoordinationException.SessionNotFoundException, CoordinationException.TooManySessionsException,
        CoordinationException.ClaimNotFoundException, CoordinationException.ClaimTakenException,
        CoordinationException.NotHeldException, CoordinationException.AlreadyHeldException,
        CoordinationException.TooManyClaimsException, CoordinationException.TooManyWaitingException,
        CoordinationException.SemaphoreNotFoundException, CoordinationException.LimitMismatchException,
        CoordinationException.StillInUseException, CoordinationException.CounterOverflowException,
        CoordinationException.CounterMismatchException, CoordinationException.TooManyCountersException,
        CoordinationException.QueueFullException, CoordinationException.ItemNotTakenException,
        CoordinationException.CoordinationContendedException, BarrierException {
    private static final long serialVersionUID = 1L;

    CoordinationException(String message) {
        super(message);
    }

    /** Others hold it, and the caller does not want to wait. */
    public static final class AlreadyHeldException extends CoordinationException {
        private static final long serialVersionUID = 1L;

        private final transient ClaimTarget target;

        public AlreadyHeldException(ClaimTarget target) {
            super(target + " is held by others");
            this.target = target;
        }

        public ClaimTarget target() {
            return target;
        }
    }

    /** There is no such claim, or not any more. */
    public static final class ClaimNotFoundException extends CoordinationException {
        private static final long serialVersionUID = 1L;

        private final transient ClaimTarget target;
        private final transient ClaimId claim;

        public ClaimNotFoundException(ClaimTarget target, ClaimId claim) {
            super("no claim " + claim + " of " + target);
            this.target = target;
            this.claim = claim;
        }

        public ClaimTarget target() {
            return target;
        }

        public ClaimId claim() {
            return claim;
        }
    }

    /** The claim id is in use by another session. */
    public static final class ClaimTakenException extends CoordinationException {
        private static final long serialVersionUID = 1L;

        private final transient ClaimTarget target;
        private final transient ClaimId claim;

        public ClaimTakenException(ClaimTarget target, ClaimId claim) {
            super("claim " + claim + " of " + target + " belongs to another session");
            this.target = target;
            this.claim = claim;
        }

        public ClaimTarget target() {
            return target;
        }

        public ClaimId claim() {
            return claim;
        }
    }

    /** Retries were exhausted by concurrent changes. */
    public static final class CoordinationContendedException extends CoordinationException {
        private static final long serialVersionUID = 1L;

        private final transient String what;

        public CoordinationContendedException(String what) {
            super(what + " is being changed concurrently");
            this.what = what;
        }

        /** Returns what was to be changed, by name. */
        public String what() {
            return what;
        }
    }

    /** The counter does not have the expected value. */
    public static final class CounterMismatchException extends CoordinationException {
        private static final long serialVersionUID = 1L;

        private final transient CounterKey counter;
        private final long value;

        public CounterMismatchException(CounterKey counter, long value) {
            super(counter + " is at " + value);
            this.counter = counter;
            this.value = value;
        }

        public CounterKey counter() {
            return counter;
        }

        /** Returns the counter's current value. */
        public long value() {
            return value;
        }
    }

    /** The sum does not fit into 64 bits. */
    public static final class CounterOverflowException extends CoordinationException {
        private static final long serialVersionUID = 1L;

        private final transient CounterKey counter;
        private final long value;

        public CounterOverflowException(CounterKey counter, long value) {
            super(counter + " is at " + value);
            this.counter = counter;
            this.value = value;
        }

        public CounterKey counter() {
            return counter;
        }

        /** Returns the counter's current value. */
        public long value() {
            return value;
        }
    }

    /** The session does not have the item, or not any more. */
    public static final class ItemNotTakenException extends CoordinationException {
        private static final long serialVersionUID = 1L;

        private final transient QueueKey queue;
        private final long id;

        public ItemNotTakenException(QueueKey queue, long id) {
            super("item " + id + " of " + queue + " is not taken");
            this.queue = queue;
            this.id = id;
        }

        public QueueKey queue() {
            return queue;
        }

        /** Returns the number of the item. */
        public long id() {
            return id;
        }
    }

    /** The semaphore's limit differs from the requested one, or is below the requested permits. */
    public static final class LimitMismatchException extends CoordinationException {
        private static final long serialVersionUID = 1L;

        private final transient ClaimTarget target;
        private final int limit;

        public LimitMismatchException(ClaimTarget target, int limit) {
            super(target + " has " + limit + " permits");
            this.target = target;
            this.limit = limit;
        }

        public ClaimTarget target() {
            return target;
        }

        /** Returns how many permits it has. */
        public int limit() {
            return limit;
        }
    }

    /** The claim is still waiting. */
    public static final class NotHeldException extends CoordinationException {
        private static final long serialVersionUID = 1L;

        private final transient ClaimTarget target;
        private final transient ClaimId claim;

        public NotHeldException(ClaimTarget target, ClaimId claim) {
            super("claim " + claim + " of " + target + " waits");
            this.target = target;
            this.claim = claim;
        }

        public ClaimTarget target() {
            return target;
        }

        public ClaimId claim() {
            return claim;
        }
    }

    /** The queue is at its capacity. */
    public static final class QueueFullException extends CoordinationException {
        private static final long serialVersionUID = 1L;

        private final transient QueueKey queue;
        private final int capacity;

        public QueueFullException(QueueKey queue, int capacity) {
            super(queue + " is full");
            this.queue = queue;
            this.capacity = capacity;
        }

        public QueueKey queue() {
            return queue;
        }

        /** Returns how many items it may hold. */
        public int capacity() {
            return capacity;
        }
    }

    /** There is no such semaphore, and the request gives no limit to create it with. */
    public static final class SemaphoreNotFoundException extends CoordinationException {
        private static final long serialVersionUID = 1L;

        private final transient ClaimTarget target;

        public SemaphoreNotFoundException(ClaimTarget target) {
            super("no " + target);
            this.target = target;
        }

        public ClaimTarget target() {
            return target;
        }
    }

    /** The session does not exist or has ended, releasing everything it held. */
    public static final class SessionNotFoundException extends CoordinationException {
        private static final long serialVersionUID = 1L;

        private final transient SessionId session;

        public SessionNotFoundException(SessionId session) {
            super("session " + session + " has ended, or never existed");
            this.session = session;
        }

        public SessionId session() {
            return session;
        }
    }

    /** The change is not possible while the object is held or waited for. */
    public static final class StillInUseException extends CoordinationException {
        private static final long serialVersionUID = 1L;

        private final transient String what;

        public StillInUseException(String what) {
            super(what + " is in use");
            this.what = what;
        }

        /** Returns what was to be changed, by name. */
        public String what() {
            return what;
        }
    }

    /** The target has reached its limit of claims. */
    public static final class TooManyClaimsException extends CoordinationException {
        private static final long serialVersionUID = 1L;

        private final transient ClaimTarget target;
        private final transient Duration retryAfter;

        public TooManyClaimsException(ClaimTarget target, Duration retryAfter) {
            super(target + " has too many claims");
            this.target = target;
            this.retryAfter = retryAfter;
        }

        public ClaimTarget target() {
            return target;
        }

        /** Returns how long to wait before retrying. */
        public Duration retryAfter() {
            return retryAfter;
        }
    }

    /** The namespace has reached its limit of counters. */
    public static final class TooManyCountersException extends CoordinationException {
        private static final long serialVersionUID = 1L;

        private final transient NamespaceName namespace;

        public TooManyCountersException(NamespaceName namespace) {
            super("namespace " + namespace + " has too many counters");
            this.namespace = namespace;
        }

        public NamespaceName namespace() {
            return namespace;
        }
    }

    /** The namespace has reached its limit of sessions. */
    public static final class TooManySessionsException extends CoordinationException {
        private static final long serialVersionUID = 1L;

        private final transient NamespaceName namespace;

        public TooManySessionsException(NamespaceName namespace) {
            super("namespace " + namespace + " has reached its session limit");
            this.namespace = namespace;
        }

        public NamespaceName namespace() {
            return namespace;
        }
    }

    /** Too many requests are waiting on this member. */
    public static final class TooManyWaitingException extends CoordinationException {
        private static final long serialVersionUID = 1L;

        private final transient Duration retryAfter;

        public TooManyWaitingException(Duration retryAfter) {
            super("too many requests wait");
            this.retryAfter = retryAfter;
        }

        /** Returns how long to wait before retrying. */
        public Duration retryAfter() {
            return retryAfter;
        }
    }
}
