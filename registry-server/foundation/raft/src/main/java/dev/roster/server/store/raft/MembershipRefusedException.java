package dev.roster.server.store.raft;

/** A membership change was rejected; nothing has changed. */
public final class MembershipRefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Reason reason;

    public enum Reason {
        /** There is no such member. */
        UNKNOWN_MEMBER,
        /** There is one of this name. */
        EXISTS,
        /** The member is already in the requested state. */
        NOTHING_TO_DO,
        /** The learner lacks too much of the log. */
        NOT_CAUGHT_UP,
        /** The change is not possible for a read replica, or the cluster accepts no more of them. */
        NO_REPLICAS,
        /** The reachable members would no longer be a majority. */
        MAJORITY_AT_RISK,
        /** The previous change is not committed yet, or there is a new leader that has committed nothing. */
        BUSY,
        /** Another leader was elected, or none, before it could be made. */
        LEADER_CHANGED
    }

    public MembershipRefusedException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
