package dev.roster.server.store.raft;

import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import org.jspecify.annotations.Nullable;

/** The member must not start: its data or its configuration would make it serve wrong or empty state. */
public final class MemberStartException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The remedy for incomplete or corrupt member data. */
    public static final String TAKE_STATE_ANEW = "Remove this member's data directory and let it resync from the other "
            + "members; standalone, restore a backup.";

    /** The remedy for an I/O error, which says nothing about the data. */
    public static final String CHECK_THE_DISK = "Check the disk and the limit of open files, then start again.";

    private final String reason;
    private final String action;

    /**
     * Says what is wrong and what to do.
     *
     * @param message what was found, with the file
     * @param action what the operator can do about it
     */
    public MemberStartException(String message, String action) {
        this(message, action, null);
    }

    public MemberStartException(String message, String action, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = message;
        this.action = isDiskError(cause) && action.equals(TAKE_STATE_ANEW)
                ? CHECK_THE_DISK + " If the error stays: " + action
                : action;
    }

    /** Returns whether the file system has reported an error, rather than returned content that is wrong. */
    public static boolean isDiskError(@Nullable Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof IOException && !(cause instanceof EOFException)
                    && !(cause instanceof CharacterCodingException)) {
                return true;
            }
        }
        return false;
    }

    /** Returns what was found. */
    public String reason() {
        return reason;
    }

    /** Returns what the operator can do. */
    public String action() {
        return action;
    }
}
