package dev.roster.server.registry;

import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Gatherers;

/**
 * Renews instances whose heartbeats cannot arrive because their agent restarts. A hold is only in this member's memory,
 * and does not apply to a suspected instance or a shared lease. Thread-safe; blocks on the store.
 */
public final class HeldInstances {

    /** Time between calls of {@link #renew}. */
    public static final Duration INTERVAL = Duration.ofMillis(500);

    /** Short, because an instance that dies with its agent is offered so much longer. */
    private static final Duration HOLD = Duration.ofSeconds(30);

    private final Store store;
    private final LongSupplier nanoTime;
    private final Map<InstanceKey, Long> heldAt = new ConcurrentHashMap<>();

    public HeldInstances(Store store, LongSupplier nanoTime) {
        this.store = store;
        this.nanoTime = nanoTime;
    }

    /** Begins to renew an instance, if it is registered. */
    public void hold(Caller caller, InstanceKey instance) {
        caller.require(Role.APPLICATION, instance.service().place());
        if (ownLease(store.view(), instance).isPresent()) {
            heldAt.put(instance, nanoTime.getAsLong());
        }
    }

    public boolean holdsAny() {
        return !heldAt.isEmpty();
    }

    /** Renews the instances whose hold lasts. */
    public void renew() {
        long now = nanoTime.getAsLong();
        heldAt.values().removeIf(at -> now - at > HOLD.toNanos());
        ReadView view = store.view();
        heldAt.keySet().stream().flatMap(instance -> ownLease(view, instance).stream())
                .gather(Gatherers.windowFixed(ServiceCatalog.MAX_RENEWED_TOGETHER))
                .forEach(leases -> Outcome.await(store.keepAlive(leases)));
    }

    private static Optional<LeaseId> ownLease(ReadView view, InstanceKey instance) {
        return view.find(RegistryKeys.of(instance)).map(KeyValue::lease)
                .filter(lease -> !lease.isNone() && !SharedLease.isShared(view, lease));
    }
}
