package dev.roster.api.secrets;

import java.time.Instant;

/**
 * Why Roster cannot refresh a secret.
 *
 * @param cause the kind of failure
 * @param message the details; never has a secret
 * @param since when reading first failed with this cause
 */
public record StoreFailure(Cause cause, String message, Instant since) {

    /** The kinds of failures. */
    public enum Cause {
        /** The store cannot be reached, or responds with a server error. */
        UNREACHABLE,
        /** Vault is sealed. */
        SEALED,
        /** The store responds too slowly. */
        TIMEOUT,
        /** The store rejects Roster's credential, which may have expired. */
        UNAUTHENTICATED,
        /** The store's own policy denies the path. */
        DENIED,
        /** The secret or its field does not exist, or was deleted. */
        NOT_FOUND,
        /** The response is too large. */
        TOO_LARGE,
        /** The response is not what this kind of store returns, or the reference is malformed. */
        INVALID,
        /** The binding's access rules do not let the item refer to the path. */
        NOT_ALLOWED,
        /** Roster cannot use its master key. */
        NO_MASTER_KEY
    }
}
