package dev.roster.server.registry;

import dev.roster.server.store.BackupAmendment;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;

/**
 * Keeps instances out of traffic that have failed since a restored backup, because their processes do not go back with it.
 * One with an unhealthy record is left out: its client reports again when a heartbeat does not find it.
 */
public final class KeptFailures implements BackupAmendment {
    private static final KeyRange REGISTRY = RegistryKeys.all();

    private final Store store;

    public KeptFailures(Store store) {
        this.store = store;
    }

    /** Reads only the instances that fail now, since a second copy of all may not fit into memory. */
    @Override
    public boolean reads(Key key) {
        return REGISTRY.contains(key)
                && !BackupAmendment.unlessDamaged(key, () -> failing(store.view(), key).stream().toList()).isEmpty();
    }

    @Override
    public List<Operation> amend(NavigableMap<Key, KeyValue> backup, Revision taken, ReadView present,
            Revision amended) {
        return backup.values().stream().filter(stored -> REGISTRY.contains(stored.key()))
                .flatMap(stored -> BackupAmendment.unlessDamaged(stored.key(),
                        () -> failing(present, stored.key()).map(now -> keep(stored, now)).orElse(List.of())).stream())
                .toList();
    }

    private static Optional<RegisteredInstance> failing(ReadView view, Key key) {
        return RegistryKeys.isDefinition(key)
                ? Optional.empty()
                : RegistryView.withUnhealthy(view).findInstance(RegistryKeys.read(key))
                        .filter(instance -> !instance.status().isHealthy());
    }

    private static List<Operation> keep(KeyValue stored, RegisteredInstance now) {
        RegisteredInstance then = InstanceRecord.read(stored);
        // The present state is the older one if it came from an earlier backup.
        if (now.statusSince().isBefore(then.statusSince())
                || !now.registration().endpoint().equals(then.registration().endpoint())) {
            return List.of();
        }
        if (now.isUnhealthy() && !stored.lease().isNone()) {
            return List.of(new Operation.DeleteKeys(stored.key()));
        }
        RegisteredInstance kept = then.withHealthOf(now);
        return kept.equals(then)
                ? List.of()
                : List.of(new Operation.PutKey(stored.key(), InstanceRecord.write(kept), stored.lease()));
    }
}
