package dev.roster.server.registry;

import dev.roster.server.registry.RegistryException.InstanceNotFoundException;
import dev.roster.server.registry.RegistryException.RegistrationContendedException;
import dev.roster.server.registry.instance.FlapRules;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Store;
import java.time.Instant;
import java.time.InstantSource;

/**
 * Lets an instance change its status without registering again, for example from starting to up, or to draining.
 * Thread-safe; blocks on the store.
 */
public final class InstanceStates {
    private final Store store;
    private final InstanceUpdates updates;
    private final SuspectedInstances suspected;
    private final InstantSource clock;

    /**
     * Creates the service.
     *
     * @param clock timestamps status changes
     */
    public InstanceStates(Store store, InstantSource clock) {
        this.store = store;
        this.updates = new InstanceUpdates(store);
        this.suspected = new SuspectedInstances(store, clock);
        this.clock = clock;
    }

    /**
     * Replaces the registered status. Operator overrides and flap damping still take precedence.
     *
     * @return the updated instance; unchanged and at its earlier revision if it already had this status
     * @throws InstanceNotFoundException if it is not registered
     * @throws RegistrationContendedException if every attempt lost to a concurrent change
     */
    public RegisteredInstance say(Caller caller, InstanceKey instance, InstanceStatus status) {
        caller.require(Role.APPLICATION, instance.service().place());
        suspected.restore(instance);
        Instant now = clock.instant();
        FlapRules rules = new RegistryView(store.view()).flapRules(instance.service());
        return updates.update(instance, present -> present.saying(status, now, rules)).after();
    }
}
