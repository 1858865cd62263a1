package dev.roster.server.registry;

import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.store.ChangeCursor;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Computes registry metrics from the local replica and logs which services are protected. Reads only the records that
 * changed since the last count. Call {@link #count} periodically from one thread.
 */
public final class RegistryCounts {
    private static final Logger log = LoggerFactory.getLogger(RegistryCounts.class);

    private final Store store;
    private volatile Counts counts = new Counts(0, 0, 0, Map.of(), Set.of());
    private final Map<ServiceKey, ServiceCounts> services = new HashMap<>();
    private @Nullable Revision counted;
    private volatile long unhealthy;

    /** Registers the gauges, which show the last count. */
    public RegistryCounts(Store store, MeterRegistry meters) {
        this.store = store;
        Gauge.builder("roster.registry.services", this, census -> census.counts.services())
                .description("Services").register(meters);
        Gauge.builder("roster.registry.services.protected", this, census -> census.counts.protectedServices().size())
                .description("Services whose callers are given all instances because too few are healthy")
                .register(meters);
        Gauge.builder("roster.registry.instances.flapping", this, census -> census.counts.flapping())
                .description("Instances excluded because their health changes too often").register(meters);
        Gauge.builder("roster.registry.instances.unhealthy", this, census -> census.unhealthy)
                .description("Instances that report failing health indicators").register(meters);
        Gauge.builder("roster.registry.instances.duplicate", this, census -> census.counts.duplicates())
                .description("Instances that have the host and port of another one of the same service")
                .register(meters);
        for (InstanceStatus status : InstanceStatus.values()) {
            Gauge.builder("roster.registry.instances", this,
                    census -> census.counts.instances().getOrDefault(status, 0))
                    .description("Instances by status, without the unhealthy ones").tag("status", status.label())
                    .register(meters);
        }
    }

    private record Counts(int services, int flapping, int duplicates, Map<InstanceStatus, Integer> instances,
            Set<ServiceKey> protectedServices) {}

    /** Brings the numbers up to date. */
    public void count() {
        ReadView view = store.view();
        Collection<KeyEvent> changed = changedSinceTheLastCount(view);
        counted = null;
        if (changed == null) {
            services.clear();
            view.scan(RegistryKeys.all(), stored -> {
                apply(new KeyEvent(stored.key(), stored, null));
                return true;
            });
        } else {
            changed.forEach(this::apply);
        }
        counted = view.revision();
        if (changed == null || !changed.isEmpty()) {
            sumUp();
        }
        unhealthy = view.count(RegistryKeys.unhealthy())
                + services.values().stream().mapToInt(ServiceCounts::unhealthy).sum();
    }

    /** Returns the net change of each key, or null if the changes are unknown. */
    private @Nullable Collection<KeyEvent> changedSinceTheLastCount(ReadView view) {
        Revision last = counted;
        if (last == null) {
            return null;
        }
        Map<Key, KeyEvent> changed = new LinkedHashMap<>();
        try (ChangeCursor cursor = store.cursor(List.of(RegistryKeys.all()), last, () -> {})) {
            while (view.revision().isAfter(cursor.position())) {
                cursor.read(view.revision().value(), (_, events) -> {
                    events.forEach(event -> changed.merge(event.key(), event,
                            (first, next) -> new KeyEvent(first.key(), next.current(), first.previous())));
                    return true;
                });
            }
            return changed.values();
        } catch (RevisionCompactedException e) {
            return null;
        }
    }

    private void apply(KeyEvent change) {
        ServiceCounts service = services.computeIfAbsent(RegistryKeys.service(change.key()), _ -> new ServiceCounts());
        if (change.previous() != null) {
            service.remove(change.previous());
        }
        if (change.current() != null) {
            service.add(change.current());
        }
    }

    private void sumUp() {
        Map<InstanceStatus, Integer> instances = new EnumMap<>(InstanceStatus.class);
        Set<ServiceKey> protectedServices = new HashSet<>();
        services.values().removeIf(service -> !service.exists());
        services.forEach((key, service) -> {
            service.byStatus().forEach((status, count) -> instances.merge(status, count, Integer::sum));
            Protection protection = service.protection();
            if (protection.isActive()) {
                protectedServices.add(key);
                if (!counts.protectedServices().contains(key)) {
                    log.warn("Service {} is protected: {} of {} instances are healthy, less than {} of them;"
                            + " callers are given all", key, protection.healthy(), protection.serving(),
                            protection.threshold());
                }
            }
        });
        counts.protectedServices().stream().filter(service -> !protectedServices.contains(service))
                .forEach(service -> log.info("Service {} is no longer protected", service));
        counts = new Counts(services.size(), services.values().stream().mapToInt(ServiceCounts::flapping).sum(),
                services.values().stream().mapToInt(ServiceCounts::duplicates).sum(), instances, protectedServices);
    }
}
