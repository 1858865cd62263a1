package dev.roster.server.config.reference;

import dev.roster.api.secrets.StoreConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the secrets of one store, and signs in when it needs to. Thread-safe. Every call is bounded in time and size. */
public interface StoreClient extends AutoCloseable {

    /** Creates clients. */
    interface Factory {
        /**
         * Returns a client, without contacting the store.
         *
         * @param connection valid, with the defaults filled in
         * @param credential empty if the server's own identity is used
         * @throws dev.roster.server.argument.InvalidArgumentException if the address or the certificates cannot be used
         */
        StoreClient open(StoreConnection connection, String credential);
    }

    /**
     * A secret as one response had it.
     *
     * @param fields by name; the empty name has the whole text of an AWS secret
     * @param rotatesIn the time until the store changes it, null if unknown
     * @param writtenAt when the store created this version, by its own clock; null if unknown
     */
    record Secret(Map<String, String> fields, @Nullable Duration rotatesIn, @Nullable Instant writtenAt) {
        @Override
        public String toString() {
            return "(secret)";
        }
    }

    /**
     * Reads a secret with one request, apart from signing in and from retries.
     *
     * @param path normalized, with the connection's prefix and without its mount
     * @throws StoreReadException if that fails
     */
    Secret read(String path);

    /** Renews the sign-in if that is due, so that a token outlives a long poll interval. Cheap otherwise; never throws. */
    default void keepSignedIn() {}

    /**
     * Returns when the credential stops working, if it does and the store reveals it. Usually sends nothing.
     *
     * @throws StoreReadException while the store cannot be asked
     */
    default Optional<Instant> credentialExpiry() {
        return Optional.empty();
    }

    @Override
    void close();
}
