package dev.roster.server.protocol.nacos.naming;

import dev.roster.server.registry.ServiceKey;
import dev.roster.server.registry.index.RegistryIndex;
import dev.roster.server.registry.index.RegistrySnapshot;
import dev.roster.server.security.Caller;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Follows a service, or which services there are, until it is ended. Changes that come while one is told are told together afterwards. Thread-safe. */
final class Subscription {
    private final RegistryIndex index;
    private final Caller caller;
    private final @Nullable ServiceKey service;
    private final Executor executor;
    private final Consumer<RegistrySnapshot> listener;
    private @Nullable CompletableFuture<Void> waiting;
    private boolean ended;

    /** Makes it, for a listener that is called on an executor with one thread. */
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
