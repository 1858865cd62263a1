package dev.roster.client;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A subscription to a service or configuration item. Thread-safe; close it to unsubscribe.
 *
 * @param <T> the state: {@link dev.roster.api.registry.ServiceInstances} or {@link dev.roster.api.watch.ConfigState}
 */
public interface Watched<T> extends AutoCloseable {

    /** Where a state comes from. */
    enum Origin {
        /** There is no state yet. */
        NONE,
        /** From the disk, where an earlier run of the program left it; the server has not responded yet. */
        LAST_GOOD,
        /** From the server, as fresh as the {@linkplain WatchOperations#status() stream}. */
        SERVER
    }

    /** Returns the last known state, empty while {@link #origin()} is {@link Origin#NONE}. Never blocks. */
    Optional<T> current();

    /** Returns where {@link #current()} comes from. */
    Origin origin();

    /**
     * Returns a future of the first state that the server sends. It never fails; its stages run on the listeners'
     * thread.
     */
    CompletableFuture<T> fromServer();

    /**
     * Waits until the server has sent the state, and returns {@link #current()}.
     *
     * @param timeout the maximum wait, after which the last known state is returned
     * @throws RosterRejectedException if the server rejects the stream, so that waiting is pointless
     */
    Optional<T> await(Duration timeout);

    /** Stops watching. A listener may be called once more if it was just about to be. */
    @Override
    void close();
}
