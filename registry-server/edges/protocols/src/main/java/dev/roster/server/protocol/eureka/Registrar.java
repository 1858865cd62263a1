package dev.roster.server.protocol.eureka;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.registry.ForeignRegistration;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.RegistryException.InstanceNotFoundException;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.index.RegistryIndex;
import dev.roster.server.registry.index.RegistrySnapshot;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.name.ForeignNames;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Registers, renews, changes and cancels instances by Eureka's names for them. Methods block on the store. They report
 * an instance as unknown only when the leader confirms it: its client may have registered at another member a moment
 * ago.
 */
final class Registrar {

    private final NamespaceName namespace;
    private final ServiceCatalog catalog;
    private final RegistryIndex index;

    /** An instance as a path names it. */
    record Name(String app, String id) {}

    Registrar(NamespaceName namespace, ServiceCatalog catalog, RegistryIndex index) {
        this.namespace = namespace;
        this.catalog = catalog;
        this.index = index;
    }

    void register(Caller caller, EurekaInstance arriving) {
        ForeignRegistration declared = arriving.declared();
        InstanceKey key = declared.key(namespace);
        caller.require(Role.APPLICATION, key.service().place());
        // Clients look instances up by VIP, so claiming one attracts the traffic of that service.
        arriving.otherVips().forEach(
                vip -> caller.require(Role.APPLICATION, new ServiceKey(namespace, ForeignNames.service(vip)).place()));
        InstanceKey otherSpelling = named(index.current(caller), new Name(declared.service(), declared.id()))
                .filter(Registrar::isOurs).map(RegisteredInstance::key).filter(found -> !found.equals(key)).findFirst()
                .orElse(null);
        catalog.merge(caller, key, otherSpelling, present -> arriving
                .arrivingAt(Optional.ofNullable(present).flatMap(EurekaInstance::of).orElse(null))
                .registration());
    }

    /**
     * Handles a heartbeat.
     *
     * @param dirtyAt when the client last changed its instance
     * @return false if the client has to register again, since the registry lacks its current state
     */
    boolean renew(Caller caller, Name name, long dirtyAt) {
        return change(caller, name, instance -> isOurs(instance) && Status.saidBy(instance) != Status.UNKNOWN
                && dirtyAt <= Long.parseLong(Detail.DIRTY_AT.of(instance)), key -> catalog.renew(caller, key));
    }

    /** Removes an instance of any origin, and tells whether there was one. */
    boolean cancel(Caller caller, Name name) {
        return change(caller, name, _ -> true, key -> catalog.deregister(caller, key));
    }

    /** Changes what a client of Eureka has registered, and tells whether there is such an instance. */
    boolean amend(Caller caller, Name name, UnaryOperator<EurekaInstance> amendment) {
        return change(caller, name, _ -> true, key -> catalog.amend(caller, key, present -> {
            EurekaInstance before = EurekaInstance.of(present).orElseThrow(() -> Reply.refusal(ProblemKind.CONFLICT,
                    "Instance " + key
                            + " has not registered as a Eureka client; override it in Roster's console or API"));
            EurekaInstance after = amendment.apply(before);
            // Roster's API may have set a status for which Eureka has no equivalent.
            Registration changed = after.registration();
            InstanceStatus status = after.status() == before.status()
                    ? present.registration().status()
                    : changed.status();
            // Older versions derived another endpoint from an invalid host name, and an amendment must keep it.
            return new Registration(present.registration().endpoint(), changed.ttl(), status, changed.traits(),
                    changed.checks(), changed.origin());
        }));
    }

    private boolean change(Caller caller, Name name, Predicate<RegisteredInstance> meant,
            Consumer<InstanceKey> action) {
        caller.requireSomewhere(Role.APPLICATION, namespace, AccessScope.Kind.SERVICES);
        Optional<InstanceKey> key = named(index.current(caller), name).filter(meant).findFirst()
                .or(() -> named(index.linearizable(caller), name).filter(meant).findFirst())
                .map(RegisteredInstance::key);
        try {
            key.ifPresent(action);
            return key.isPresent();
        } catch (InstanceNotFoundException e) {
            return false;
        }
    }

    /** Returns the instances of a name in all spellings of its service, those of Eureka's clients first. */
    private static Stream<RegisteredInstance> named(CompletableFuture<RegistrySnapshot> snapshot, Name name) {
        InstanceId id = ForeignNames.id(name.id);
        return RegistryIndex.await(snapshot).named(name.app).stream()
                .flatMap(service -> service.findInstance(id).stream())
                .sorted(Comparator.comparing(instance -> !isOurs(instance)));
    }

    private static boolean isOurs(RegisteredInstance instance) {
        return instance.origin(EurekaInstance.PROTOCOL) != null;
    }
}
