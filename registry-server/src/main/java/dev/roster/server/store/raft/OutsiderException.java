package dev.roster.server.store.raft;

/**
 * Why a member stops that is not one of the cluster. Has no stack trace: an operator has decided so, or has to, and nothing in the program
 * is to be looked for.
 */
public final class OutsiderException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean removed;

    /** Makes one for a member that was removed, or whose data is of another cluster. */
    public OutsiderException(boolean removed) {
        super("not one of this cluster", null, false, false);
        this.removed = removed;
    }

    /** Tells whether the member was removed; else its data is of another cluster. */
    public boolean wasRemoved() {
        return removed;
    }
}
