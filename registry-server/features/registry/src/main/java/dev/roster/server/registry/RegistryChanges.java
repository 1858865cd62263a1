package dev.roster.server.registry;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.RegisteredService.DefinedService;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Key ranges and event decoding for watchers of the registry. */
public final class RegistryChanges {
    private RegistryChanges() {}

    /** Returns the range to watch for a service's definition and instances. */
    public static KeyRange range(ServiceKey service) {
        return RegistryKeys.all(service);
    }

    /** Returns the range to watch for the services of a namespace. */
    public static KeyRange range(NamespaceName namespace) {
        return RegistryKeys.all(namespace);
    }

    /** Returns the range to watch for all services. */
    public static KeyRange everything() {
        return RegistryKeys.all();
    }

    /** Returns the range to watch for unhealthy records. Never use them to route traffic. */
    public static KeyRange unhealthy() {
        return RegistryKeys.unhealthy();
    }

    /** Decodes an instance or an unhealthy record; null for any other key, or none. */
    public static @Nullable RegisteredInstance read(@Nullable KeyValue stored) {
        return stored != null && (RegistryKeys.isUnhealthy(stored.key())
                || (RegistryKeys.all().contains(stored.key()) && !RegistryKeys.isDefinition(stored.key())))
                        ? InstanceRecord.read(stored)
                        : null;
    }

    /** Returns which service a key of {@link #everything} or {@link #unhealthy} is of. */
    public static ServiceKey service(Key key) {
        return RegistryKeys.service(key);
    }

    /** Decodes a key event, empty if the key is not a service definition. */
    public static Optional<ServiceEvent> decodeService(KeyEvent event) {
        if (!RegistryKeys.all().contains(event.key()) || !RegistryKeys.isDefinition(event.key())) {
            return Optional.empty();
        }
        KeyValue current = event.current();
        return Optional.of(new ServiceEvent(RegistryKeys.service(event.key()),
                current == null ? null : ServiceRecord.read(current)));
    }

    /** Decodes a key event, empty if the key is not an instance. */
    public static Optional<InstanceEvent> decodeInstance(KeyEvent event) {
        if (!RegistryKeys.all().contains(event.key()) || RegistryKeys.isDefinition(event.key())) {
            return Optional.empty();
        }
        KeyValue current = event.current();
        return Optional.of(new InstanceEvent(RegistryKeys.read(event.key()),
                current == null ? null : InstanceRecord.read(current)));
    }

    /**
     * A change of an instance.
     *
     * @param key which one
     * @param instance as it is after the change, null if it is gone
     */
    public record InstanceEvent(InstanceKey key, @Nullable RegisteredInstance instance) {

        /** Returns it as {@linkplain RegisteredInstance#forCallers lookups show it}. */
        public InstanceEvent forCallers() {
            return instance == null ? this : new InstanceEvent(key, instance.forCallers());
        }
    }

    /**
     * A change of the definition of a service.
     *
     * @param key which service
     * @param defined its definition after the change, null if it has none any more
     */
    public record ServiceEvent(ServiceKey key, @Nullable DefinedService defined) {}
}
