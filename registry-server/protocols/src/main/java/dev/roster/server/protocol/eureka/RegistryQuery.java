package dev.roster.server.protocol.eureka;

import dev.roster.server.registry.index.RegistrySnapshot;
import org.jspecify.annotations.Nullable;

/** A read of the registry. Equal queries share a response. */
sealed interface RegistryQuery {

    /** Returns a revision that changes whenever the response may. */
    default long changedAt(RegistrySnapshot snapshot) {
        return snapshot.changedAt();
    }

    /** The whole registry. */
    record Everything() implements RegistryQuery {}

    /** The recent changes. */
    record Delta() implements RegistryQuery {}

    /** An application. */
    record App(String name) implements RegistryQuery {
        @Override
        public long changedAt(RegistrySnapshot snapshot) {
            return snapshot.changedAt(name);
        }
    }

    /** An instance, of any application if none is named. */
    record Instance(@Nullable String app, String id) implements RegistryQuery {}

    /** The instances that have a name among their plain or their secure VIPs. */
    record Vip(Detail kind, String name) implements RegistryQuery {}
}
