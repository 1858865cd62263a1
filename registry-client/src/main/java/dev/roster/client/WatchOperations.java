package dev.roster.client;

import dev.roster.api.registry.ServiceInstances;
import dev.roster.api.watch.ConfigState;
import java.util.function.Consumer;

/**
 * Watches services and configuration. All subscriptions share one stream to one member; while it is broken, the last
 * known states stay, and the stream is resumed without loss as soon as a member responds.
 *
 * <p>All listeners are called by one thread, in the order of the changes: first with the state that is known (possibly
 * the last good one of an earlier run), then for every real change. A reconnect alone is not a change, and the state
 * never goes back to an older revision. A listener that is slow delays the others and, in the end, the stream; its
 * exceptions are logged. All methods may be called by any thread, including that of the listeners, and none blocks.
 */
public interface WatchOperations {

    /**
     * Maximum number of services, and of configuration items, that one client can watch: the server's limit per stream.
     */
    int MAX_TARGETS = 1000;

    /**
     * Watches the instances of a service, whether or not it has any yet.
     *
     * @throws IllegalArgumentException if no service can have that name
     * @throws IllegalStateException if {@link #MAX_TARGETS} services are watched already
     */
    Watched<ServiceInstances> service(String name, Consumer<? super ServiceInstances> listener);

    /** Watches the instances of a service without a listener. */
    default Watched<ServiceInstances> service(String name) {
        return service(name, state -> {});
    }

    /**
     * Watches a configuration item, whether or not it exists yet.
     *
     * @throws IllegalArgumentException if no item can have that name
     * @throws IllegalStateException if {@link #MAX_TARGETS} items are watched already
     */
    Watched<ConfigState> config(String name, Consumer<? super ConfigState> listener);

    /** Watches a configuration item without a listener. */
    default Watched<ConfigState> config(String name) {
        return config(name, state -> {});
    }

    /**
     * Watches a configuration item as {@link #config(String, Consumer)} does, but leaves it to the caller to decide
     * which version becomes the last good copy.
     *
     * @param listener called when the state has changed, and when a denial of access begins or ends
     */
    ImportedConfig importConfig(String name, Runnable listener);

    /**
     * Acknowledges no further change until the hold is closed. For a listener that hands its work to another thread:
     * called there, it delays the acknowledgement of the current change, so that a drain waits for that work too.
     */
    AcknowledgementHold holdAcknowledgements();

    /** Returns the status of the stream. */
    WatchStatus status();
}
