package dev.roster.api.config;

/** Why something is not undone; on the wire in lower case. */
public enum UndoReason {
    /** It was changed again later. */
    CHANGED_AGAIN,
    /** The earlier state is no longer in the history. */
    HISTORY_PRUNED,
    /** A gray release of the item must be aborted first. */
    GRAY_RELEASE,
    /** It is or has a secret, which keeps its current value. */
    SECRET,
    /** The flag is disabled, and stays so. */
    DISABLED_FLAG
}
