package dev.roster.server.registry;

import dev.roster.server.registry.RegistryException.RegistrationContendedException;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.OptimisticChange;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Handles heartbeats by renewing the leases of instance keys. Writes only to take one out of a shared lease. */
final class Heartbeats {
    private final Store store;
    private final InstanceLeases instanceLeases;
    private final boolean unhealthy;

    /** @param unhealthy whether to renew unhealthy records, or the other instances */
    Heartbeats(Store store, InstanceLeases instanceLeases, boolean unhealthy) {
        this.store = store;
        this.instanceLeases = instanceLeases;
        this.unhealthy = unhealthy;
    }

    private Optional<KeyValue> find(ReadView view, InstanceKey instance) {
        return view.find(RegistryKeys.of(instance)).filter(stored -> InstanceRecord.isUnhealthy(stored) == unhealthy)
                .or(() -> unhealthy ? view.find(RegistryKeys.unhealthy(instance)) : Optional.empty());
    }

    /** Renews one instance, and returns whether it is registered. The usual case avoids the cost of a batch. */
    boolean renew(InstanceKey instance) {
        ReadView view = store.view();
        LeaseId lease = find(view, instance).map(KeyValue::lease).orElse(LeaseId.NONE);
        boolean renewed = !lease.isNone() && !SharedLease.isShared(view, lease)
                && Outcome.await(store.keepAlive(List.of(lease))).isEmpty();
        return renewed || renew(List.of(instance)).isEmpty();
    }

    /**
     * Renews instances; those without a lease need nothing. One in a shared lease gets its own: renewing
     * the shared one would keep dead instances alive, possibly those of another caller.
     *
     * @return those that are not registered, in the order given
     * @throws RegistrationContendedException if every attempt lost to a concurrent change
     */
    List<InstanceKey> renew(Collection<InstanceKey> instances) {
        Set<InstanceKey> missing = new HashSet<>();
        Set<InstanceKey> left = new LinkedHashSet<>(instances);
        Map<InstanceKey, LeaseId> tried = new LinkedHashMap<>();
        ReadView view = store.view();
        for (int attempt = 0; attempt < OptimisticChange.MAX_ATTEMPTS; attempt++) {
            Map<InstanceKey, LeaseId> leases = new LinkedHashMap<>();
            Map<InstanceKey, KeyValue> sharing = new LinkedHashMap<>();
            for (InstanceKey instance : left) {
                @Nullable
                KeyValue present = find(view, instance).orElse(null);
                if (present != null && SharedLease.isShared(view, present.lease())) {
                    sharing.put(instance, present);
                } else if (present != null && !present.lease().equals(tried.get(instance))) {
                    leases.put(instance, present.lease());
                } else if (attempt > 0) {
                    missing.add(instance);
                }
            }
            keepAlive(leases).forEach(left::remove);
            sharing.forEach((instance, stored) -> {
                if (instanceLeases.separate(stored)) {
                    left.remove(instance);
                }
            });
            left.removeAll(missing);
            if (left.isEmpty()) {
                return instances.stream().filter(missing::contains).toList();
            }
            // This replica may be behind: an instance may be new, or have moved to another lease.
            tried.putAll(leases);
            view = Outcome.await(store.linearizableView());
        }
        throw new RegistrationContendedException(left.iterator().next());
    }

    /** Returns the instances whose lease lives on. */
    private List<InstanceKey> keepAlive(Map<InstanceKey, LeaseId> leases) {
        List<LeaseId> all = leases.values().stream().filter(lease -> !lease.isNone()).toList();
        Set<LeaseId> gone = all.isEmpty() ? Set.of() : Outcome.await(store.keepAlive(all));
        List<InstanceKey> alive = new ArrayList<>();
        leases.forEach((instance, lease) -> {
            if (!gone.contains(lease)) {
                alive.add(instance);
            }
        });
        return alive;
    }
}
