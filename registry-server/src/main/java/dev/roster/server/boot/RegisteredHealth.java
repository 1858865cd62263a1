package dev.roster.server.boot;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.delivery.ClientHealth;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegisteredInstance.StatusSource;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.store.Store;
import java.util.Optional;
import java.util.Set;

/** Looks up a reporting client's health in the local registry replica. */
final class RegisteredHealth implements ClientHealth {

    /** A status set by an operator says nothing about the instance's health. */
    private static final Set<StatusSource> BY_PEOPLE = Set.of(StatusSource.OVERRIDDEN, StatusSource.MAINTENANCE);

    private final Store store;

    RegisteredHealth(Store store) {
        this.store = store;
    }

    @Override
    public boolean isWell(NamespaceName namespace, String service, String instance) {
        return find(namespace, service, instance).map(RegisteredHealth::isWell).orElse(true);
    }

    @Override
    public boolean isServing(NamespaceName namespace, String service, String instance) {
        return find(namespace, service, instance)
                .map(one -> isWell(one) && one.status().isHealthy() && one.weight() > 0).orElse(true);
    }

    private Optional<RegisteredInstance> find(NamespaceName namespace, String service, String instance) {
        InstanceKey key;
        try {
            key = new InstanceKey(new ServiceKey(namespace, new ServiceName(service)), new InstanceId(instance));
        } catch (InvalidArgumentException e) {
            // A name that no service or instance can have.
            return Optional.empty();
        }
        return RegistryView.withUnhealthy(store.view()).findInstance(key);
    }

    /** A single crash says nothing about a configuration. Crash loops are judged with the requests. */
    private static boolean isWell(RegisteredInstance instance) {
        return instance.isSuspected() || (!instance.isUnhealthy()
                && (instance.status() != InstanceStatus.DOWN || BY_PEOPLE.contains(instance.statusSource())));
    }
}
