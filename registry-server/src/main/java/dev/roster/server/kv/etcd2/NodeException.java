package dev.roster.server.kv.etcd2;

/** The tree is not as a request needs it. Nothing was done. An ordinary answer, so it has no stack trace. */
public final class NodeException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final Reason reason;
    private final String subject;
    private final long index;

    /** What stands in the way. */
    public enum Reason {
        NOT_FOUND, COMPARE_FAILED, NOT_A_FILE, NOT_A_DIRECTORY, EXISTS, ROOT_IS_READ_ONLY, NOT_EMPTY, HISTORY_CLEARED, TREE_FULL
    }

    NodeException(Reason reason, String subject, long index) {
        super(reason.name(), null, false, false);
        this.reason = reason;
        this.subject = subject;
        this.index = index;
    }

    /** Returns what stands in the way. */
    public Reason reason() {
        return reason;
    }

    /** Returns the path at which it does, or what was compared, which may be values. */
    public String subject() {
        return subject;
    }

    /** Returns the index at which the tree was so. */
    public long index() {
        return index;
    }
}
