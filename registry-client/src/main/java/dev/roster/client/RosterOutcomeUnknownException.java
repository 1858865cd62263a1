package dev.roster.client;

import org.jspecify.annotations.Nullable;

/**
 * The call was sent and may or may not have been executed: the response was lost, or the server itself does not know.
 * Read the current state before deciding whether to retry.
 */
public final class RosterOutcomeUnknownException extends RosterException {
    private static final long serialVersionUID = 1L;

    /** Creates the exception. */
    public RosterOutcomeUnknownException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
