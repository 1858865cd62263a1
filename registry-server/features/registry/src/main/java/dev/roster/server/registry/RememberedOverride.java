package dev.roster.server.registry;

import dev.roster.internal.LocalHost;
import dev.roster.server.registry.OperatorOverrides.OperatorOverride;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.store.Compare;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Operation;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An operator's drain or weight, kept apart from its instance so that it outlasts a restart or an expiry. It is written
 * in the transaction of the operator's action, and a registration reads it.
 *
 * <p>Stored in version 1, which a golden test guards: host, host name, override and the time of departure.
 *
 * @param host the address with which the instance had registered
 * @param hostName the name of its machine or pod; null if it had reported none
 * @param override only with a status that takes the instance out, or a weight
 * @param goneAt since when the instance is not registered; null while it is
 */
public record RememberedOverride(InstanceKey key, String host, @Nullable String hostName, OperatorOverride override,
        @Nullable Instant goneAt) {

    /** Limit (Service discovery): Time for which a drain or weight is remembered after its instance has gone. */
    static final Duration LIFETIME = Duration.ofDays(1);

    private static final int VERSION = 1;
    private static final String START_TIME = "start-time";

    /** Returns what there is to remember of an instance. A forced healthy status would send traffic to a starting one. */
    static Optional<RememberedOverride> of(RegisteredInstance instance) {
        Registration registration = instance.registration();
        return Optional.ofNullable(instance.interventions().override())
                .filter(_ -> !FailoverInstances.isStandIn(instance))
                .map(all -> all.with(all.isDrain() ? all.status() : null, all.weight(), Map.of()))
                .map(lasting -> new RememberedOverride(instance.key(), registration.endpoint().host(),
                        metadata(registration, LocalHost.METADATA), lasting, null));
    }

    /**
     * Returns the overrides of a registration.
     *
     * @param before the instance or unhealthy record that it replaces
     * @param stored what is remembered for its id
     */
    static OperatorOverrides inherited(Registration registration, @Nullable RegisteredInstance before,
            @Nullable KeyValue stored) {
        if (before != null && before.interventions().override() != null
                && !differ(before.registration(), registration, LocalHost.METADATA)) {
            OperatorOverrides kept = before.interventions();
            return new OperatorOverrides(kept.override(), null,
                    kept.remembered() || (stored != null && differ(before.registration(), registration, START_TIME)));
        }
        return Optional.ofNullable(stored).map(RememberedOverride::read).filter(one -> one.isFor(registration))
                .map(one -> new OperatorOverrides(one.override, null, true)).orElse(OperatorOverrides.NONE);
    }

    private static boolean differ(Registration one, Registration other, String name) {
        String first = metadata(one, name);
        String second = metadata(other, name);
        return first != null && second != null && !first.equals(second);
    }

    private static @Nullable String metadata(Registration registration, String name) {
        return registration.traits().metadata().get(name);
    }

    /** Ids are often addresses, which a new pod can get. So the host name decides, and the address only without one. */
    boolean isFor(Registration registration) {
        return Objects.equals(hostName, metadata(registration, LocalHost.METADATA))
                && (hostName != null || host.equals(registration.endpoint().host()));
    }

    /** Returns when it will be forgotten; null while its instance is registered. */
    public @Nullable Instant expiresAt() {
        return goneAt == null ? null : goneAt.plus(LIFETIME);
    }

    /** Returns the write that an operator's change of an instance calls for. */
    static Optional<Operation> update(RegisteredInstance before, RegisteredInstance after) {
        Optional<RememberedOverride> wanted = of(after);
        return wanted.equals(of(before)) ? Optional.empty() : Optional.of(write(after.key(), wanted.orElse(null)));
    }

    /** Returns the write that leaves what a release does not remove. */
    Operation released(InstanceAction.Release release) {
        OperatorOverride rest = release.rest(override);
        return write(key, rest == null ? null : new RememberedOverride(key, host, hostName, rest, goneAt));
    }

    /**
     * Returns the writes that bring the records of a service in line with its instances: they note departures and returns,
     * forget old records, and add those of overrides from before an upgrade.
     */
    static List<Operation> reconcile(ReadView view, RegisteredService service, Instant now) {
        Map<InstanceKey, RememberedOverride> wanted = new LinkedHashMap<>();
        Map<InstanceKey, RememberedOverride> stored = new LinkedHashMap<>();
        for (RememberedOverride one : list(view, service.key())) {
            stored.put(one.key, one);
            RememberedOverride gone = new RememberedOverride(one.key, one.host, one.hostName, one.override,
                    Objects.requireNonNullElse(one.goneAt, now));
            if (now.isBefore(Objects.requireNonNull(gone.expiresAt()))) {
                wanted.put(one.key, gone);
            }
        }
        for (RegisteredInstance instance : service.instances()) {
            wanted.computeIfPresent(instance.key(), (_, one) -> one.isFor(instance.registration()) ? null : one);
            of(instance).ifPresent(one -> wanted.put(one.key, one));
        }
        return Stream.concat(stored.keySet().stream(), wanted.keySet().stream()).distinct()
                .filter(key -> !Objects.equals(stored.get(key), wanted.get(key)))
                .<Operation>map(key -> Txn.when(unchanged(view, key), write(key, wanted.get(key)))).toList();
    }

    /** Returns the conditions that an instance and its record are as in a view. */
    static List<Compare> unchanged(ReadView view, InstanceKey key) {
        return Stream.of(RegistryKeys.override(key), RegistryKeys.of(key), RegistryKeys.unhealthy(key))
                .map(one -> Compare.unchanged(view, one)).toList();
    }

    static List<RememberedOverride> list(ReadView view, ServiceKey service) {
        return view.read(RegistryKeys.overrides(service), Integer.MAX_VALUE).keys().stream()
                .map(RememberedOverride::read).toList();
    }

    private static Operation write(InstanceKey key, @Nullable RememberedOverride wanted) {
        return wanted == null
                ? new DeleteKeys(RegistryKeys.override(key)).withoutPrevious()
                : new PutKey(RegistryKeys.override(key), wanted.toValue()).withoutPrevious();
    }

    Value toValue() {
        ValueWriter writer = new ValueWriter(VERSION).text(host).optionalText(hostName);
        InstanceRecord.write(writer, override);
        return writer.optionalInstant(goneAt).toValue();
    }

    static RememberedOverride read(KeyValue stored) {
        ValueReader reader = new ValueReader(stored.value(), VERSION);
        RememberedOverride read = new RememberedOverride(RegistryKeys.read(stored.key()), reader.text("host"),
                reader.optionalText("hostName"), InstanceRecord.override(reader), reader.optionalInstant("goneAt"));
        reader.end();
        return read;
    }
}
