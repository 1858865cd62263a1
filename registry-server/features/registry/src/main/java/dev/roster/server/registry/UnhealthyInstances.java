package dev.roster.server.registry;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.registry.RegistryException.InstanceNotFoundException;
import dev.roster.server.registry.RegistryException.InstanceServingException;
import dev.roster.server.registry.RegistryException.RegistrationContendedException;
import dev.roster.server.registry.instance.FailingIndicator;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.OptimisticChange;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the records of instances that report failing health indicators. Thread-safe; blocks on the store.
 *
 * <p>Such an instance must get no traffic, but an instance with status {@code down} does get some under a protection
 * threshold, which released clients and agents apply by themselves. So the record has a key prefix of its own, which
 * lookups, streams, protocols and federation never read. Only views for people merge it in, through
 * {@link RegistryView#withUnhealthy}.
 *
 * <p>A report replaces the instance in one transaction, and a registration replaces the record likewise. Both carry the
 * operator's override along. Earlier releases left the record in place until its lease ended, so wherever both exist,
 * the instance counts.
 */
public final class UnhealthyInstances {
    private final Store store;
    private final InstantSource clock;
    private final InstanceLeases leases;
    private final RegistrationLimits limits;
    private final Heartbeats heartbeats;

    /** @param random generates lease ids; must not repeat across members or restarts */
    public UnhealthyInstances(Store store, InstantSource clock, RandomGenerator random, RegistryRules rules) {
        this.store = store;
        this.clock = clock;
        this.leases = new InstanceLeases(store, clock, random);
        this.limits = new RegistrationLimits(rules, clock);
        this.heartbeats = new Heartbeats(store, leases, RegistryKeys::unhealthy);
    }

    /**
     * Records an instance as unhealthy, replacing its registration or its earlier record.
     *
     * @param registration with a TTL and without checks; its status is ignored
     * @param failing at least one
     * @throws InstanceServingException if the instance is registered as healthy. That way a delayed report cannot
     *     remove an instance that has recovered
     */
    public RegisteredInstance report(Caller caller, InstanceKey instance, Registration registration,
            List<FailingIndicator> failing) {
        caller.require(Role.APPLICATION, instance.service().place());
        if (failing.isEmpty()) {
            throw new InvalidArgumentException("failing", null, "at least one failing indicator");
        }
        if (registration.isPersistent()) {
            throw new InvalidArgumentException("registration.persistent", true, "false: the record needs a TTL");
        }
        if (!registration.checks().isEmpty()) {
            throw new InvalidArgumentException("registration.checks", registration.checks().size() + " checks",
                    "none: an unhealthy instance is not checked");
        }
        Registration down = registration.withStatus(InstanceStatus.DOWN);
        return OptimisticChange.byThePresent(store, view -> tryToReport(view, instance, down, failing))
                .orElseThrow(() -> new RegistrationContendedException(instance));
    }

    /**
     * Renews the TTL of a record.
     *
     * @throws InstanceNotFoundException if there is none; the instance has to report again
     */
    public void renew(Caller caller, InstanceKey instance) {
        caller.require(Role.APPLICATION, instance.service().place());
        if (!heartbeats.renew(instance)) {
            throw new InstanceNotFoundException(instance);
        }
    }

    private Optional<RegisteredInstance> tryToReport(ReadView view, InstanceKey which, Registration registration,
            List<FailingIndicator> failing) {
        Key key = RegistryKeys.unhealthy(which);
        Key liveKey = RegistryKeys.of(which);
        Key hostKey = RegistryKeys.ofHost(which.service().namespace(), registration.endpoint().host());
        KeyValue earlier = view.find(key).orElse(null);
        KeyValue live = view.find(liveKey).orElse(null);
        KeyValue host = view.find(hostKey).orElse(null);
        KeyValue replaced = live == null ? earlier : live;
        RegisteredInstance before = replaced == null ? null : InstanceRecord.read(replaced);
        if (before != null && before.registration().status().isHealthy()) {
            throw new InstanceServingException(which);
        }
        if (earlier == null) {
            limits.checkUnhealthy(which.service(), view);
        }
        RegisteredInstance instance = recorded(which, before, registration, failing, host);

        InstanceLeases.Choice lease = leases.choose(earlier, registration.ttl(), null);
        List<Operation> changes = new ArrayList<>(List.of(
                new PutKey(key, InstanceRecord.write(instance), lease.id()).withoutPrevious(),
                new DeleteKeys(liveKey).withoutPrevious()));
        limits.remember(which.service(), registration, view).ifPresent(changes::add);
        Txn txn = new Txn(List.of(Compare.unchanged(key, earlier), Compare.unchanged(liveKey, live),
                Compare.unchanged(hostKey, host)), changes, List.of());
        return leases.commit(txn, lease, Stream.of(live, earlier).filter(Objects::nonNull).toList())
                .filter(TxnResult::succeeded).map(result -> instance.at(result.revision().value()));
    }

    private RegisteredInstance recorded(InstanceKey key, @Nullable RegisteredInstance before, Registration registration,
            List<FailingIndicator> failing, @Nullable KeyValue host) {
        Instant now = clock.instant();
        Instant registeredAt = before == null ? now : before.registeredAt();
        OperatorOverrides overrides = before == null ? OperatorOverrides.NONE : before.interventions();
        return new RegisteredInstance(key, registration, List.of(),
                overrides.during(host == null ? null : HostRecord.read(host)), registeredAt,
                before != null && before.isUnhealthy() ? before.statusSince() : now, registeredAt, Stability.STEADY, 0,
                failing);
    }
}
