package dev.roster.server.protocol.nacos.naming;

import dev.roster.server.registry.index.RegistryIndex;
import dev.roster.server.registry.index.RegistrySnapshot;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.security.Caller;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Watches a service, or the list of services, until it is ended. Changes during a notification are coalesced into the
 * next. Thread-safe.
 */
final class Subscription {
    private final RegistryIndex index;
    private final Caller caller;
    private final @Nullable ServiceKey service;
    private final Executor executor;
    private final Consumer<RegistrySnapshot> listener;
    private @Nullable CompletableFuture<Void> waiting;
    private boolean ended;

    /** The listener is called on the executor, which must be single-threaded. */
    Subscription(RegistryIndex index, Caller caller, @Nullable ServiceKey service, Executor executor,
            Consumer<RegistrySnapshot> listener) {
        this.index = index;
        this.caller = caller;
        this.service = service;
        this.executor = executor;
        this.listener = listener;
    }

    synchronized void followFrom(RegistrySnapshot seen) {
        if (!ended) {
            waiting = service == null ? index.catalogChange(seen) : index.changeOf(service.name().value(), seen);
            var _ = waiting.thenRunAsync(this::changed, executor);
        }
    }

    synchronized void end() {
        ended = true;
        if (waiting != null) {
            waiting.cancel(false);
        }
    }

    private void changed() {
        RegistrySnapshot now = index.recent(caller);
        followFrom(now);
        listener.accept(now);
    }
}
