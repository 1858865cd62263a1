package dev.roster.server.config.reference;

import dev.roster.api.secrets.StoreFailure;

/** A call to a secret store failed. The message is for operators, and has no secret and no text of a successful response. */
public final class StoreReadException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final StoreFailure.Cause kind;
    private final boolean throttled;

    public StoreReadException(StoreFailure.Cause kind, String message) {
        this(kind, message, false);
    }

    private StoreReadException(StoreFailure.Cause kind, String message, boolean throttled) {
        super(message);
        this.kind = kind;
        this.throttled = throttled;
    }

    /** Returns the failure of a call that the store's rate limit has turned away. */
    public static StoreReadException throttled(String message) {
        return new StoreReadException(StoreFailure.Cause.UNREACHABLE, message, true);
    }

    boolean isThrottled() {
        return throttled;
    }

    public StoreFailure.Cause kind() {
        return kind;
    }
}
