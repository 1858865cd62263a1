package dev.roster.server.registry;

import dev.roster.server.registry.OperatorOverrides.HostMaintenance;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.Value;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * Puts into a restored state what is known about instances now, because processes do not go back with a backup.
 *
 * <p>Instances with a TTL replace the backup's. Only a service without any gets those of the backup, whose clients may not have reached
 * this cluster yet. A persistent instance that has failed since stays out of traffic.
 */
public final class LiveInstances {
    /** Copies of the failing instances that a restored backup lacked, for the restore of a newer one. */
    private static final Key ABSENT = Key.of("cluster/restore/replaced/");

    private final Store store;
    private final Instant now;
    private final ReadView backup;
    private final ReadView present;

    /** Changes the restored state by what a rule derives from each key of a range. */
    @FunctionalInterface
    public interface Changes {
        void forEach(ReadView source, KeyRange range, Function<KeyValue, List<? extends Operation>> rule);
    }

    private LiveInstances(Store store, ReadView backup, ReadView present, Instant now) {
        this.store = store;
        this.backup = backup;
        this.present = present;
        this.now = now;
    }

    public static void keep(Store store, ReadView backup, ReadView present, Instant now, Changes next) {
        LiveInstances live = new LiveInstances(store, backup, present, now);
        next.forEach(live.present, KeyRange.prefix(ABSENT.concat(RegistryKeys.all().from())), copy -> live.remember(
                Key.of(copy.key().utf8().substring(ABSENT.size()))));
        next.forEach(live.present, RegistryKeys.all(), stored -> live.remember(stored.key()));
        next.forEach(live.backup, RegistryKeys.all(), live::ofBackup);
        next.forEach(live.backup, RegistryKeys.unhealthy(), live::ofBackup);
        Map<LeaseId, Boolean> kept = new HashMap<>();
        RegistryKeys.leased().forEach(range -> next.forEach(live.present, range,
                stored -> !stored.lease().isNone() && kept.computeIfAbsent(stored.lease(), live::holdsOnlyInstances)
                        ? List.of(new Operation.PutKey(stored.key(), live.value(stored), stored.lease()))
                        : List.of()));
    }

    /** The client of a lease with other keys must notice that those are lost. */
    private boolean holdsOnlyInstances(LeaseId lease) {
        List<KeyRange> ranges = RegistryKeys.leased();
        return store.keysOf(lease).stream().allMatch(key -> ranges.stream().anyMatch(range -> range.contains(key)));
    }

    private static boolean isInstance(Key key) {
        return RegistryKeys.isUnhealthy(key) || (RegistryKeys.all().contains(key) && !RegistryKeys.isDefinition(key));
    }

    private Optional<RegisteredInstance> failing(Key key) {
        return present.find(key).or(() -> present.find(ABSENT.concat(key))
                .map(copy -> new KeyValue(key, copy.value(), copy.created(), copy.modified(), copy.version(),
                        copy.lease())))
                .filter(stored -> stored.lease().isNone() && isInstance(key)).map(InstanceRecord::read)
                .filter(instance -> !instance.status().isHealthy());
    }

    private List<Operation> remember(Key key) {
        return failing(key).filter(_ -> backup.find(key).isEmpty()).stream()
                .<Operation>map(instance -> new Operation.PutKey(ABSENT.concat(key), InstanceRecord.write(instance)))
                .toList();
    }

    private List<Operation> ofBackup(KeyValue stored) {
        if (isSuperseded(stored)) {
            return List.of(new Operation.DeleteKeys(stored.key()));
        }
        if (!isInstance(stored.key())) {
            return List.of();
        }
        RegisteredInstance then = InstanceRecord.read(stored);
        RegisteredInstance restored = withPresentOverride(failing(stored.key())
                // The present state is the older one if it came from an earlier backup.
                .filter(later -> stored.lease().isNone() && !later.statusSince().isBefore(then.statusSince())
                        && later.registration().endpoint().equals(then.registration().endpoint()))
                .map(then::withHealthOf).orElse(then));
        return restored.equals(then)
                ? List.of()
                : List.of(new Operation.PutKey(stored.key(), InstanceRecord.write(restored), stored.lease()));
    }

    /** What operators have set or lifted since the backup stays so, for the same instance. */
    private RegisteredInstance withPresentOverride(RegisteredInstance instance) {
        return RegistryView.withUnhealthy(present).findInstance(instance.key())
                .filter(later -> later.registration().endpoint().equals(instance.registration().endpoint()))
                .filter(later -> !decidedAt(later).isBefore(overriddenAt(instance)))
                .map(RegisteredInstance::interventions)
                .or(() -> present.find(RegistryKeys.override(instance.key())).map(RememberedOverride::read)
                        .filter(one -> one.isFor(instance.registration())
                                && !one.override().at().isBefore(overriddenAt(instance)))
                        .map(one -> new OperatorOverrides(one.override(), null, true)))
                .map(later -> instance.with(later.during(instance.interventions().maintenance()), now))
                .orElse(instance);
    }

    /** The present state is the older one if it came from an earlier backup. A lifted drain shows in the status. */
    private static Instant decidedAt(RegisteredInstance instance) {
        return instance.interventions().override() == null ? instance.statusSince() : overriddenAt(instance);
    }

    private static Instant overriddenAt(RegisteredInstance instance) {
        var override = instance.interventions().override();
        return override == null ? Instant.MIN : override.at();
    }

    /** Returns whether a key of the backup is an instance to leave out. On a shared lease that lives on, it would never expire. */
    private boolean isSuperseded(KeyValue stored) {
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
    private Value value(KeyValue stored) {
        if (!isInstance(stored.key())) {
            return stored.value();
        }
        RegisteredInstance instance = InstanceRecord.read(stored);
        HostMaintenance maintenance = backup
                .find(RegistryKeys.ofHost(instance.key().service().namespace(),
                        instance.registration().endpoint().host()))
                .map(HostRecord::read).orElse(null);
        return Objects.equals(maintenance, instance.interventions().maintenance())
                ? stored.value()
                : InstanceRecord.write(instance.with(instance.interventions().during(maintenance), now));
    }
}
