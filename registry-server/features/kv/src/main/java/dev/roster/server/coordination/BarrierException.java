package dev.roster.server.coordination;

import dev.roster.server.argument.NamespaceName;

/** A barrier operation failed. */
public abstract sealed class BarrierException extends CoordinationException {
    private static final long serialVersionUID = 1L;

    BarrierException(String message) {
        super(message);
    }

    /** There is no such barrier, or not any more. */
    public static final class BarrierNotFoundException extends BarrierException {
        private static final long serialVersionUID = 1L;

        private final transient BarrierKey barrier;

        public BarrierNotFoundException(BarrierKey barrier) {
            super("no " + barrier);
            this.barrier = barrier;
        }

        public BarrierKey barrier() {
            return barrier;
        }
    }

    /** A party left before all had arrived. */
    public static final class BarrierBrokenException extends BarrierException {
        private static final long serialVersionUID = 1L;

        private final transient BarrierKey barrier;

        public BarrierBrokenException(BarrierKey barrier) {
            super(barrier + " is broken");
            this.barrier = barrier;
        }

        public BarrierKey barrier() {
            return barrier;
        }
    }

    /** The barrier cannot be removed while parties are present. */
    public static final class BarrierInUseException extends BarrierException {
        private static final long serialVersionUID = 1L;

        private final transient BarrierKey barrier;
        private final int standing;

        public BarrierInUseException(BarrierKey barrier, int standing) {
            super(standing + " stand at " + barrier);
            this.barrier = barrier;
            this.standing = standing;
        }

        public BarrierKey barrier() {
            return barrier;
        }

        /** Returns how many parties are present. */
        public int standing() {
            return standing;
        }
    }

    /** The barrier has a different number of parties than requested. */
    public static final class PartiesMismatchException extends BarrierException {
        private static final long serialVersionUID = 1L;

        private final transient BarrierKey barrier;
        private final int parties;

        public PartiesMismatchException(BarrierKey barrier, int parties) {
            super(barrier + " is for " + parties + " parties");
            this.barrier = barrier;
            this.parties = parties;
        }

        public BarrierKey barrier() {
            return barrier;
        }

        /** Returns how many have to arrive. */
        public int parties() {
            return parties;
        }
    }

    /** The barrier has no such arrival, or not any more. */
    public static final class ArrivalNotFoundException extends BarrierException {
        private static final long serialVersionUID = 1L;

        private final transient BarrierKey barrier;
        private final transient ArrivalId arrival;

        public ArrivalNotFoundException(BarrierKey barrier, ArrivalId arrival) {
            super("no arrival " + arrival + " at " + barrier);
            this.barrier = barrier;
            this.arrival = arrival;
        }

        public BarrierKey barrier() {
            return barrier;
        }

        public ArrivalId arrival() {
            return arrival;
        }
    }

    /** The arrival id is in use by another session. */
    public static final class ArrivalTakenException extends BarrierException {
        private static final long serialVersionUID = 1L;

        private final transient BarrierKey barrier;
        private final transient ArrivalId arrival;

        public ArrivalTakenException(BarrierKey barrier, ArrivalId arrival) {
            super("arrival " + arrival + " at " + barrier + " belongs to another session");
            this.barrier = barrier;
            this.arrival = arrival;
        }

        public BarrierKey barrier() {
            return barrier;
        }

        public ArrivalId arrival() {
            return arrival;
        }
    }

    /** The namespace has reached its limit of barriers. */
    public static final class TooManyBarriersException extends BarrierException {
        private static final long serialVersionUID = 1L;

        private final transient NamespaceName namespace;

        public TooManyBarriersException(NamespaceName namespace) {
            super("namespace " + namespace + " has too many barriers");
            this.namespace = namespace;
        }

        public NamespaceName namespace() {
            return namespace;
        }
    }
}
