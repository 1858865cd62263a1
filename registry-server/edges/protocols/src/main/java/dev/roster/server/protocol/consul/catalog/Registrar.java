package dev.roster.server.protocol.consul.catalog;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.protocol.consul.ConsulError;
import dev.roster.server.registry.ConsulTraits;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.RegistryException.InstanceNotFoundException;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.index.RegistryIndex;
import dev.roster.server.registry.index.RegistrySnapshot;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads and changes the registry in Consul's terms. Thread-safe; methods block on the store. */
final class Registrar {
    /** Maximum services that one call on a node changes, each with its own write. */
    private static final int MAX_CHANGED_TOGETHER = 1000;

    private final NamespaceName namespace;
    private final RegistryIndex index;
    private final ServiceCatalog catalog;

    Registrar(NamespaceName namespace, RegistryIndex index, ServiceCatalog catalog) {
        this.namespace = namespace;
        this.index = index;
        this.catalog = catalog;
    }

    NamespaceName namespace() {
        return namespace;
    }

    boolean isRegisteredAs(RegisteredInstance present, DeclaredService service) {
        return catalog.isRegisteredAs(present, service.registration());
    }

    /** Returns the local snapshot. */
    RegistrySnapshot current(Caller caller) {
        return RegistryIndex.await(index.current(caller));
    }

    /** Returns a linearizable snapshot; requires write access. */
    RegistrySnapshot forChange(Caller caller) {
        caller.requireSomewhere(Role.APPLICATION, namespace, AccessScope.Kind.SERVICES);
        return RegistryIndex.await(index.linearizable(caller));
    }

    static Stream<RegisteredInstance> all(RegistrySnapshot snapshot) {
        return snapshot.services().stream().flatMap(service -> service.instances().stream());
    }

    /** Returns the instances of a node, those first that have declared it. */
    static List<RegisteredInstance> onNode(RegistrySnapshot snapshot, String node) {
        return Stream.concat(snapshot.withAlias(ConsulTraits.PROTOCOL, ConsulTraits.nodeAlias(node)).stream(),
                ConsulTraits.hostsOf(node).stream().flatMap(host -> snapshot.onHost(host).stream())
                        .filter(instance -> !ConsulTraits.details(instance).containsKey(ConsulTraits.NODE)))
                .filter(instance -> ConsulTraits.node(instance).equalsIgnoreCase(node)).distinct().toList();
    }

    /** Rejects a change of several instances before its first write, unless all of it is allowed. */
    static void requireAll(Caller caller, List<RegisteredInstance> instances) {
        if (instances.size() > MAX_CHANGED_TOGETHER) {
            throw new ConsulError(400, "This would change " + instances.size() + " services, and one call may change "
                    + MAX_CHANGED_TOGETHER + ": change them one by one");
        }
        instances.forEach(instance -> caller.require(Role.APPLICATION, instance.key().service().place()));
    }

    /** Registers a service in place of the one with its node and id, even if that has another name. */
    void register(Caller caller, RegistrySnapshot seen, DeclaredService service, boolean replaceChecks) {
        register(caller, seen, service, replaceChecks, _ -> false, _ -> false);
    }

    /** Another agent has registered a service's ID and address. */
    static final class TakenException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /**
     * Registers a service, and rewrites an unchanged one if it is stale.
     *
     * @throws TakenException if the instance that it would replace is taken
     */
    void register(Caller caller, RegistrySnapshot seen, DeclaredService service, boolean replaceChecks,
            Predicate<RegisteredInstance> isStale, Predicate<RegisteredInstance> isTaken) {
        InstanceKey key = service.key(namespace);
        RegisteredInstance renamed = seen.withAlias(ConsulTraits.PROTOCOL, DeclaredService.idAlias(service.id()))
                .stream().filter(other -> other.key().id().equals(key.id()) && !other.key().equals(key)).findFirst()
                .orElse(null);
        var _ = catalog.merge(caller, key, renamed == null ? null : renamed.key(), isStale,
                present -> {
                    RegisteredInstance replaced = present == null ? renamed : present;
                    if (replaced != null && isTaken.test(replaced)) {
                        throw new TakenException();
                    }
                    return DeclaredService.of(replaced).map(before -> service.after(before, replaceChecks))
                            .orElse(service).registration();
                });
    }

    /** Changes a definition, but not its address. The change may be applied more than once. */
    void amend(Caller caller, InstanceKey key, UnaryOperator<DeclaredService> change) {
        var _ = catalog.amend(caller, key, present -> changed(key, present, change));
    }

    /** Registers a service again with a changed definition. */
    void redefine(Caller caller, InstanceKey key, UnaryOperator<DeclaredService> change) {
        var _ = catalog.merge(caller, key, present -> changed(key, present, change));
    }

    private static Registration changed(InstanceKey key, @Nullable RegisteredInstance present,
            UnaryOperator<DeclaredService> change) {
        return DeclaredService.of(present).map(change)
                .orElseThrow(() -> new ConsulError(409, key + " was removed or replaced meanwhile: try again"))
                .registration();
    }

    void removeCheck(Caller caller, RegisteredInstance instance, String id) {
        if (NodeCheckInstances.isNodeCheck(instance)) {
            deregister(caller, instance.key());
        } else {
            amend(caller, instance.key(), service -> service.withoutCheck(id));
        }
    }

    void deregister(Caller caller, InstanceKey key) {
        try {
            var _ = catalog.deregister(caller, key);
        } catch (InstanceNotFoundException _) {
            // Removed concurrently, with the same result.
        }
    }
}
