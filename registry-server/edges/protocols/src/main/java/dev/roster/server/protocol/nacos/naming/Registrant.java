package dev.roster.server.protocol.nacos.naming;

import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.protocol.nacos.ClientConnection;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.SharedLease;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.security.Caller;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The instances that one connection has registered. Its client sends each only once, so they are kept here to be
 * restored. They share one lease.
 *
 * <p>Thread-safe; methods block on the store. A service is changed under its lock, and only while the connection is
 * open. So once {@link #end} has acquired every lock, nothing more can be registered.
 */
final class Registrant {
    /** Lock stripes: about this many services of one connection can be registered concurrently. */
    private static final int LOCKS = 32;

    private final ClientConnection connection;
    private final ServiceCatalog catalog;
    private final SharedLease lease;
    private final List<Lock> locks = Stream.<Lock>generate(ReentrantLock::new).limit(LOCKS).toList();
    private final Map<ServiceKey, Map<InstanceKey, Held>> services = new ConcurrentHashMap<>();

    /** An instance, and who has registered it. */
    record Held(Registrant holder, Caller caller, InstanceKey key, NacosInstance instance) {}

    Registrant(ClientConnection connection, ServiceCatalog catalog) {
        this.connection = connection;
        this.catalog = catalog;
        this.lease = SharedLease.ofConnection(connection.id());
    }

    SharedLease lease() {
        return lease;
    }

    ClientConnection connection() {
        return connection;
    }

    Stream<Held> held() {
        return services.values().stream().flatMap(instances -> instances.values().stream());
    }

    /** Registers instances in place of those that the connection had of their service. */
    void replace(Caller caller, ServiceKey service, List<NacosInstance> instances) {
        Map<InstanceKey, Held> wanted = new LinkedHashMap<>();
        for (NacosInstance instance : instances) {
            // Rejects the whole batch if one is out of bounds.
            var _ = instance.connected(connection.id(), null);
            InstanceKey key = instance.address().key(service);
            wanted.put(key, new Held(this, caller, key, instance));
        }
        locked(service, present -> {
            for (Held held : wanted.values()) {
                // A client sends the whole batch to add or remove one instance.
                if (wanted.size() == 1 || !held.equals(present.get(held.key))) {
                    register(held);
                    Held before = present.put(held.key, held);
                    connection.peer().hold(held.instance.bytes() - (before == null ? 0 : before.instance.bytes()));
                }
            }
            forget(present, key -> !wanted.containsKey(key)).forEach(this::remove);
        });
    }

    /** Removes the connection's instances of a service; if it has none, the one from before a reconnect. */
    void deregister(Caller caller, InstanceKey named) {
        locked(named.service(), present -> {
            if (present.isEmpty()) {
                catalog.deregisterIf(caller, named, instance -> !NacosInstance.connection(instance).isEmpty());
            }
            forget(present, _ -> true).forEach(this::remove);
        });
    }

    /** Registers an instance again whose record is gone, if it is still wanted. */
    void restore(Held held) {
        locked(held.key.service(), present -> {
            if (held.equals(present.get(held.key))) {
                register(held);
            }
        });
    }

    /** Returns the instances that have the lease but are not held: a write has failed, or is under way. */
    Stream<InstanceKey> leftovers() {
        return catalog.sharedLeases().instances(lease).stream()
                .filter(key -> !services.getOrDefault(key.service(), Map.of()).containsKey(key));
    }

    void removeLeftover(InstanceKey key) {
        locked(key.service(), present -> {
            if (!present.containsKey(key)) {
                catalog.sharedLeases().remove(lease, List.of(key));
            }
        });
    }

    /** After a reset the records stay for their time to live, within which the client registers them at another member. */
    void end(ClientConnection.End end) {
        locks.forEach(Lock::lock);
        List<Held> all = services.values().stream().flatMap(present -> forget(present, _ -> true).stream()).toList();
        locks.forEach(Lock::unlock);
        if (end == ClientConnection.End.CLIENT_GONE) {
            all.forEach(this::remove);
        }
    }

    private void locked(ServiceKey service, Consumer<Map<InstanceKey, Held>> change) {
        Lock lock = locks.get(Math.floorMod(service.hashCode(), LOCKS));
        lock.lock();
        try {
            if (!connection.isOpen()) {
                throw new ProblemException(ProblemReport.of(ProblemKind.CONFLICT, "The connection has ended"));
            }
            change.accept(services.computeIfAbsent(service, _ -> new ConcurrentHashMap<>()));
        } finally {
            services.remove(service, Map.of());
            lock.unlock();
        }
    }

    /** Runs before the removal: if the store fails now, the instance expires or is removed as a leftover. */
    private List<Held> forget(Map<InstanceKey, Held> present, Predicate<InstanceKey> which) {
        List<Held> forgotten = present.values().stream().filter(held -> which.test(held.key)).toList();
        for (Held held : forgotten) {
            present.remove(held.key);
            connection.peer().release(held.instance.bytes());
        }
        return forgotten;
    }

    private void register(Held held) {
        held.instance.register(catalog, held.caller, held.key, lease,
                present -> held.instance.connected(connection.id(), present));
    }

    private void remove(Held held) {
        catalog.deregisterIf(held.caller, held.key,
                instance -> NacosInstance.connection(instance).equals(connection.id()));
    }
}
