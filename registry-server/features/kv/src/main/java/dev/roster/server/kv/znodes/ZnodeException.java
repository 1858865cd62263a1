package dev.roster.server.kv.znodes;

/** A request was rejected, and nothing was changed. Recipes cause these routinely, so it has no stack trace. */
public final class ZnodeException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** ZooKeeper's error codes. */
    public enum Reason {
        BAD_ARGUMENTS, NO_NODE, NO_AUTH, BAD_VERSION, NO_CHILDREN_FOR_EPHEMERALS, NODE_EXISTS, NOT_EMPTY, SESSION_EXPIRED, INVALID_ACL, SESSION_MOVED, NO_WATCHER, QUOTA_EXCEEDED
    }

    private final Reason reason;
    private final int step;

    public ZnodeException(Reason reason) {
        this(reason, 0);
    }

    ZnodeException(Reason reason, int step) {
        super(reason.name(), null, false, false);
        this.reason = reason;
        this.step = step;
    }

    static void require(boolean holds, Reason otherwise) {
        if (!holds) {
            throw new ZnodeException(otherwise);
        }
    }

    public Reason reason() {
        return reason;
    }

    /** Returns the zero-based index of the rejected change. */
    public int step() {
        return step;
    }
}
