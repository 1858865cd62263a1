package dev.roster.server.protocol.eureka;

import dev.roster.server.registry.index.IndexedService;
import dev.roster.server.registry.index.RegistrySnapshot;
import dev.roster.server.registry.name.ServiceKey;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A read of the registry. Equal queries share a response. */
sealed interface RegistryQuery {

    /** Returns a revision that changes whenever the response may. */
    default long changedAt(RegistrySnapshot snapshot) {
        return snapshot.changedAt();
    }

    /** Returns the services that the client asks for by name. Fetching all of them shows no dependency on any. */
    default Stream<ServiceKey> dependencies(RegistrySnapshot snapshot) {
        return switch (this) {
            case App app -> HostNames.find(snapshot, app.name).stream().map(IndexedService::key);
            case Vip vip -> Stream.concat(new App(vip.name).dependencies(snapshot),
                    snapshot.withAlias(EurekaInstance.PROTOCOL, EurekaInstance.alias(vip.name)).stream()
                            .map(instance -> instance.key().service()))
                    .distinct();
            default -> Stream.empty();
        };
    }

    /** Returns whether the response has every instance. */
    default boolean listsAll() {
        return this instanceof Everything || this instanceof Repair;
    }

    /** The whole registry. */
    record Everything() implements RegistryQuery {}

    /**
     * The recent changes.
     *
     * @param byAddress whether the client needs an {@link AddressDelta}
     */
    record Delta(boolean byAddress) implements RegistryQuery {}

    /** A delta with all instances and all known removals, for a client that cannot be made to fetch everything. */
    record Repair(boolean byAddress) implements RegistryQuery {}

    /** An application. */
    record App(String name) implements RegistryQuery {
        @Override
        public long changedAt(RegistrySnapshot snapshot) {
            return HostNames.mayBeShared(name) ? snapshot.changedAt() : snapshot.changedAt(name);
        }
    }

    /** An instance, of any application if none is named. */
    record Instance(@Nullable String app, String id) implements RegistryQuery {}

    /** The instances that have a name among their plain or their secure VIPs. */
    record Vip(Detail kind, String name) implements RegistryQuery {}
}
