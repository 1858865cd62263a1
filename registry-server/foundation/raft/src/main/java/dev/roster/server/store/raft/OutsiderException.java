package dev.roster.server.store.raft;

/**
 * The reason why a member stops that does not belong to the cluster. Has no stack trace: it calls for, or results from,
 * an operator's decision and is not a bug.
 */
public final class OutsiderException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean removed;

    /** Creates the exception for a member that was removed, or whose data is of another cluster. */
    public OutsiderException(boolean removed) {
        super("not one of this cluster", null, false, false);
        this.removed = removed;
    }

    /** Tells whether the member was removed; else its data is of another cluster. */
    public boolean wasRemoved() {
        return removed;
    }
}
