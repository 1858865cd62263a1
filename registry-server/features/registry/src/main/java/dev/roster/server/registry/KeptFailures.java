package dev.roster.server.registry;

import dev.roster.server.store.BackupAmendment;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.ReplacedKeys;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps persistent instances out of traffic that have failed since a restored backup; {@link LiveInstances} has the others.
 * For a later restore, the failed ones are copied to the {@link ReplacedKeys}.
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
        return Stream.concat(
                present.read(REGISTRY, Integer.MAX_VALUE).keys().stream()
                        .filter(stored -> isPersistent(stored) && stored.modified().value() > taken.value())
                        .flatMap(stored -> BackupAmendment.unlessDamaged(stored.key(), () -> copy(stored, present))
                                .stream()),
                backup.values().stream().filter(KeptFailures::isPersistent)
                        .flatMap(stored -> BackupAmendment.unlessDamaged(stored.key(),
                                () -> failing(present, stored.key()).map(now -> keep(stored, now)).orElse(List.of()))
                                .stream()))
                .toList();
    }

    private static boolean isPersistent(KeyValue stored) {
        return stored.lease().isNone() && REGISTRY.contains(stored.key()) && !RegistryKeys.isDefinition(stored.key());
    }

    private static List<Operation> copy(KeyValue stored, ReadView present) {
        Key copy = ReplacedKeys.key(stored.key());
        return InstanceRecord.read(stored).status().isHealthy()
                ? present.find(copy).stream().<Operation>map(_ -> new Operation.DeleteKeys(copy)).toList()
                : List.of(new Operation.PutKey(copy, stored.value()));
    }

    private static Optional<RegisteredInstance> failing(ReadView view, Key key) {
        return view.find(key).or(() -> ReplacedKeys.find(view, key)).filter(KeptFailures::isPersistent)
                .map(InstanceRecord::read).filter(instance -> !instance.status().isHealthy());
    }

    private static List<Operation> keep(KeyValue stored, RegisteredInstance now) {
        RegisteredInstance then = InstanceRecord.read(stored);
        // The present state is the older one if it came from an earlier backup.
        if (now.statusSince().isBefore(then.statusSince())
                || !now.registration().endpoint().equals(then.registration().endpoint())) {
            return List.of();
        }
        RegisteredInstance kept = then.withHealthOf(now);
        return kept.equals(then)
                ? List.of()
                : List.of(new Operation.PutKey(stored.key(), InstanceRecord.write(kept)));
    }
}
