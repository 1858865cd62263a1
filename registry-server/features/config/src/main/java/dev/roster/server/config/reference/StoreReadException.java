package dev.roster.server.config.reference;

import dev.roster.api.secrets.StoreFailure;

/** A call to a secret store failed. The message is for operators, and has no secret and no text of a successful response. */
public final class StoreReadException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final StoreFailure.Cause kind;

    public StoreReadException(StoreFailure.Cause kind, String message) {
        super(message);
        this.kind = kind;
    }

    public StoreFailure.Cause kind() {
        return kind;
    }
}
