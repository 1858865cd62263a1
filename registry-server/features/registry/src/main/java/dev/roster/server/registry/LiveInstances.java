package dev.roster.server.registry;

import dev.roster.server.registry.OperatorOverrides.HostMaintenance;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.store.BackupAmendment;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Lease;
import dev.roster.server.store.Operation;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.Value;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;

/**
 * Keeps the instances with a TTL when a backup is restored, because processes do not go back with it. They replace
 * the backup's. A service that has no instance now gets those of the backup, whose clients may not
 * have reached this cluster yet.
 */
public final class LiveInstances implements BackupAmendment {
    private static final KeyRange REGISTRY = RegistryKeys.all();
    private static final KeyRange HOSTS = RegistryKeys.hosts();
    private static final List<KeyRange> LEASED = RegistryKeys.leased();

    private final Store store;
    private final InstantSource clock;

    public LiveInstances(Store store, InstantSource clock) {
        this.store = store;
        this.clock = clock;
    }

    @Override
    public boolean reads(Key key) {
        return HOSTS.contains(key);
    }

    @Override
    public boolean reads(KeyValue stored, Map<Key, KeyValue> earlier) {
        return reads(stored.key()) || isSuperseded(stored, store.view());
    }

    @Override
    public List<Operation> amend(NavigableMap<Key, KeyValue> backup, Revision taken, ReadView present,
            Revision amended) {
        List<Operation> operations = new ArrayList<>();
        backup.values().stream().filter(one -> isSuperseded(one, present))
                .forEach(one -> operations.add(new Operation.DeleteKeys(one.key())));
        for (Lease lease : store.leases()) {
            List<Key> keys = store.keysOf(lease.id());
            // The client of a lease with other keys must notice that those are lost.
            if (keys.stream().allMatch(key -> LEASED.stream().anyMatch(range -> range.contains(key)))) {
                keys.stream().flatMap(key -> present.find(key).stream())
                        .forEach(stored -> operations.addAll(BackupAmendment.unlessDamaged(stored.key(),
                                () -> List.of(new Operation.PutKey(stored.key(), value(stored, backup), lease.id())))));
            }
        }
        return operations;
    }

    private static boolean isInstance(Key key) {
        return RegistryKeys.isUnhealthy(key) || (REGISTRY.contains(key) && !RegistryKeys.isDefinition(key));
    }

    /** Returns whether a key of the backup is an instance to leave out. On a shared lease that lives on, it would never expire. */
    private static boolean isSuperseded(KeyValue stored, ReadView present) {
        Key key = stored.key();
        if (!isInstance(key) || present.find(key).isPresent()) {
            return false;
        }
        if (stored.lease().isNone()) {
            return present.find(RegistryKeys.unhealthy(RegistryKeys.read(key))).isPresent();
        }
        ServiceKey service = RegistryKeys.service(key);
        return SharedLease.isShared(present, stored.lease())
                || !present.read(RegistryKeys.instances(service), 1).keys().isEmpty()
                || !present.read(RegistryKeys.unhealthy(service), 1).keys().isEmpty();
    }

    /** An instance is marked while its host is in maintenance, which is as in the backup. */
    private Value value(KeyValue stored, Map<Key, KeyValue> backup) {
        if (!isInstance(stored.key())) {
            return stored.value();
        }
        RegisteredInstance instance = InstanceRecord.read(stored);
        Key host = RegistryKeys.ofHost(instance.key().service().namespace(), instance.registration().endpoint().host());
        HostMaintenance maintenance = Optional.ofNullable(backup.get(host)).map(HostRecord::read).orElse(null);
        return Objects.equals(maintenance, instance.interventions().maintenance())
                ? stored.value()
                : InstanceRecord.write(instance.with(instance.interventions().during(maintenance), clock.instant()));
    }
}
