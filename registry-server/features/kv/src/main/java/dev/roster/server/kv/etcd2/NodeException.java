package dev.roster.server.kv.etcd2;

/** A request does not fit the state of the tree. Nothing was changed. An ordinary outcome, so it has no stack trace. */
public final class NodeException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final Reason reason;
    private final String subject;
    private final long index;

    /** Why the request failed. */
    public enum Reason {
        NOT_FOUND, COMPARE_FAILED, NOT_A_FILE, NOT_A_DIRECTORY, EXISTS, ROOT_IS_READ_ONLY, NOT_EMPTY, HISTORY_CLEARED, TREE_FULL
    }

    NodeException(Reason reason, String subject, long index) {
        super(reason.name(), null, false, false);
        this.reason = reason;
        this.subject = subject;
        this.index = index;
    }

    public Reason reason() {
        return reason;
    }

    /** Returns the offending path or the failed comparison, which may contain values. */
    public String subject() {
        return subject;
    }

    /** Returns the tree's index at the failure. */
    public long index() {
        return index;
    }
}
