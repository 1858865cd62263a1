package dev.roster.client;

import java.util.ConcurrentModificationException;

/**
 * Thrown when a claim is no longer held, because its session was lost or the claim was revoked. Other clients may have
 * held it since, so work done under it may have overlapped with theirs. Spring Integration's lock registries report
 * this case with the same kind of exception.
 */
public final class ClaimLostException extends ConcurrentModificationException {
    private static final long serialVersionUID = 1L;

    /** Creates the exception. */
    public ClaimLostException(String message) {
        super(message);
    }
}
