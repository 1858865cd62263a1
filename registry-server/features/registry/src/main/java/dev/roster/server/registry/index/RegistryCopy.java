package dev.roster.server.registry.index;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegisteredService;
import dev.roster.server.registry.RegistryChanges.InstanceEvent;
import dev.roster.server.registry.RegistryChanges.ServiceEvent;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.security.Caller;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An index that is fed whole services, for a process without a store. It keeps no recent changes. Thread-safe; readers
 * never block.
 */
public final class RegistryCopy {
    private final NamespaceName namespace;
    private final IndexWriter writer = new IndexWriter(0, List.of(), null, 0);
    private volatile IndexState state = writer.state(0, 0);

    public RegistryCopy(NamespaceName namespace) {
        this.namespace = namespace;
    }

    /** Replaces what is known of a service. One without definition and instances is removed. */
    public synchronized void put(RegisteredService service) {
        long revision = Math.max(service.revision(), state.revision());
        Set<InstanceKey> staying = service.instances().stream().map(RegisteredInstance::key)
                .collect(Collectors.toSet());
        for (RegisteredInstance before : writer.service(service.key()).instances()) {
            if (!staying.contains(before.key())) {
                var _ = writer.replace(revision, new InstanceEvent(before.key(), null));
            }
        }
        for (RegisteredInstance instance : service.instances()) {
            var _ = writer.replace(revision, new InstanceEvent(instance.key(), instance));
        }
        writer.define(revision, new ServiceEvent(service.key(), service.defined()));
        var _ = writer.takeChangedNames();
        state = writer.state(revision, 0);
    }

    /** Returns what a caller may see of it now. */
    public RegistrySnapshot snapshot(Caller caller) {
        return new RegistrySnapshot(state, namespace, caller, 0);
    }
}
