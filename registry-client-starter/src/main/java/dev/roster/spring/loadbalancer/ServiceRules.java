package dev.roster.spring.loadbalancer;

import dev.roster.api.config.ConfigItem;
import dev.roster.api.watch.ConfigState;
import dev.roster.client.ImportedConfig;
import dev.roster.client.WatchOperations;
import dev.roster.client.Watched;
import dev.roster.routing.RoutingRules;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Watches the routing rules of one service. An invalid version leaves the last good one in force. Thread-safe. */
final class ServiceRules implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceRules.class);

    private final String service;
    private final RuleDeliveries deliveries;
    private final CompletableFuture<Boolean> loaded = new CompletableFuture<>();
    private @Nullable ImportedConfig item;
    private @Nullable ConfigItem applied;
    private volatile RoutingRules current = RoutingRules.NONE;

    ServiceRules(String service, RuleDeliveries deliveries) {
        this.service = service;
        this.deliveries = deliveries;
    }

    /**
     * Starts with the last good copy, and subscribes.
     *
     * @param timeout after which {@link #loaded} completes without the server
     */
    synchronized void watch(WatchOperations watches, Duration timeout) {
        try {
            ImportedConfig watched = watches.importConfig(RoutingRules.itemName(service), this::update);
            item = watched;
            watched.lastGood().ifPresent(this::apply);
            var unused = watched.fromServer().thenRun(this::update);
            if (watches.status().failure() != null) {
                loaded.complete(false);
            }
            var unusedTimeout = loaded.completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (IllegalArgumentException e) {
            LOG.debug("A service named '{}' cannot have routing rules", service);
            loaded.complete(false);
        } catch (IllegalStateException e) {
            LOG.warn("The routing rules of {} are not applied: {}", service, e.getMessage());
            loaded.complete(false);
        }
    }

    /** Completes when the first call need not wait any longer for the rules. */
    CompletableFuture<Boolean> loaded() {
        return loaded;
    }

    /** Returns the rules; the same object until they change. */
    RoutingRules current() {
        return current;
    }

    private void update() {
        boolean answered;
        synchronized (this) {
            ImportedConfig watched = Objects.requireNonNull(item);
            answered = watched.origin() == Watched.Origin.SERVER || watched.denial().isPresent();
            watched.current().filter(this::apply).ifPresent(watched::accept);
        }
        if (answered) {
            loaded.complete(true);
        }
    }

    /** Returns whether the state is valid, and now in force. */
    boolean apply(ConfigState state) {
        ConfigItem document = state.item();
        try {
            // The first version arrives twice, and new rules would start each round robin anew.
            if (!Objects.equals(document, applied)) {
                current = document == null ? RoutingRules.NONE : RulesDocument.read(document);
                applied = document;
            }
            deliveries.received(state, null);
            return true;
        } catch (IllegalArgumentException e) {
            LOG.warn("Item {} is invalid, so the previous routing rules stay in force: {}", state.name(),
                    e.getMessage());
            deliveries.received(state, String.valueOf(e.getMessage()));
            return false;
        }
    }

    @Override
    public synchronized void close() {
        if (item != null) {
            item.close();
        }
    }
}
