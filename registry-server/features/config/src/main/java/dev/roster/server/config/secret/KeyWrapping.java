package dev.roster.server.config.secret;

import dev.roster.server.store.Value;

/**
 * A provider of master keys, which encrypt (wrap) the data keys of namespaces: for example a file on each member, or a
 * key management service that never exports its keys. Every member must be able to unwrap what any member has wrapped.
 * Methods are called from any thread and may block, but must time out. Unwrapped data keys are cached, but each member
 * unwraps one before it becomes ready, and then every ten seconds, to check its master keys.
 */
public interface KeyWrapping {

    /**
     * A data key as it is stored.
     *
     * @param masterKey id of the master key that wrapped it, 1 to 200 characters; no secret
     * @param bytes the wrapped key, at most 4,096 bytes
     */
    record Wrapped(String masterKey, Value bytes) {}

    /**
     * Returns the id of the current master key.
     *
     * @throws MasterKeyUnavailableException if there is none
     */
    String current();

    /**
     * Wraps a data key.
     *
     * @param key 32 bytes
     * @param context associated data: must be given again to unwrap the key, which prevents swapping it for another
     * @throws MasterKeyUnavailableException if that cannot be done now
     */
    Wrapped wrap(byte[] key, byte[] context);

    /**
     * Unwraps a data key.
     *
     * @throws MasterKeyUnavailableException if that cannot be done: the master key is unknown, cannot be reached, or is
     *     not the one that wrapped it
     */
    byte[] unwrap(Wrapped wrapped, byte[] context);

    /**
     * Creates a new master key and makes it current, if this member manages the keys. Does nothing if they are managed
     * externally.
     */
    default void renew() {}

    /** Returns false if there is no master key at all, as opposed to one that is unavailable for a while. */
    default boolean isConfigured() {
        return true;
    }

    /** Returns a wrapping without a master key, whose operations fail with the given reason. */
    static KeyWrapping unavailable(String reason) {
        return new NoKeyWrapping(reason);
    }
}
