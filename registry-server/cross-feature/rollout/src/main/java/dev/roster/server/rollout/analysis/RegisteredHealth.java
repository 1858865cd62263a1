package dev.roster.server.rollout.analysis;

import dev.roster.api.federation.DataCenterLink.State;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.delivery.ClientHealth;
import dev.roster.server.config.delivery.ClientHealth.Standing;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegisteredInstance.StatusSource;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.health.InstanceChange;
import dev.roster.server.registry.health.InstanceHistory;
import dev.roster.server.registry.health.LostConnections;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.store.Store;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;

/** Looks up a reporting client in the local replica of the registry, and in its history. Thread-safe. */
public final class RegisteredHealth implements ClientHealth {

    /** A status set by an operator says nothing about the instance's health. */
    private static final Set<StatusSource> BY_OPERATOR = Set.of(StatusSource.OVERRIDDEN, StatusSource.MAINTENANCE);

    /** A report may arrive this long after the connection of its sender has closed. */
    private static final Duration IN_FLIGHT = Duration.ofSeconds(2);

    private final Store store;
    private final InstanceHistory history;
    private final LostConnections lost;

    public RegisteredHealth(Store store, InstanceHistory history, LostConnections lost) {
        this.store = store;
        this.history = history;
        this.lost = lost;
    }

    @Override
    public Standing of(NamespaceName namespace, String service, String instance, Instant seen) {
        if (!ServiceName.isValid(service) || !InstanceId.isValid(instance)) {
            return Standing.UNREGISTERED;
        }
        InstanceKey key = new InstanceKey(new ServiceKey(namespace, new ServiceName(service)),
                new InstanceId(instance));
        return lost.instance(store.view(), key).map(one -> new Standing(state(one, seen), one.statusSince()))
                .orElseGet(() -> departure(key, seen));
    }

    private static State state(RegisteredInstance instance, Instant seen) {
        if (instance.isSuspected()) {
            return seen.isAfter(instance.statusSince().plus(IN_FLIGHT)) ? State.WITHDRAWN : State.CRASHED;
        }
        if (instance.isSilent() && !instance.isUnhealthy()) {
            // The network may be at fault.
            return State.WITHDRAWN;
        }
        if (instance.isUnhealthy()
                || (instance.status() == InstanceStatus.DOWN && !BY_OPERATOR.contains(instance.statusSource()))) {
            return State.UNHEALTHY;
        }
        return instance.status().isHealthy() && instance.weight() > 0 ? State.SERVING : State.WITHDRAWN;
    }

    private Standing departure(InstanceKey key, Instant seen) {
        return history.of(key.service()).changes().stream().filter(one -> one.key().equals(key)).findFirst()
                .filter(last -> last.kind() == InstanceChange.Kind.LEFT && !last.at().isBefore(seen))
                // An instance expires one TTL after its last sign of life.
                .map(last -> last.isCrash()
                        ? new Standing(State.CRASHED, last.at().minus(Registration.DEFAULT_TTL))
                        : new Standing(State.STOPPED, last.at()))
                .orElse(Standing.UNREGISTERED);
    }
}
