package dev.roster.server.registry;

import dev.roster.server.registry.OperatorOverrides.HostMaintenance;
import dev.roster.server.store.Compare;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Value;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Instances of another data center that are in a service while it has no healthy ones of its own. They are persistent instances like
 * others, so every reader of the registry finds them. Checks no access. May be used by any thread.
 */
public final class FailoverInstances {
    /** The protocol in their origin, which no client can give itself. */
    public static final String ORIGIN = "federation";

    /** The entry of their metadata that names the data center. */
    public static final String MARK = "roster.datacenter";

    /** Most instances and most bytes of one step: it has to fit a command, with a compare for each. */
    private static final int MAX_WRITES = 500;
    private static final int MAX_BYTES = 1024 * 1024;

    private static final int MAX_ID = 128;

    private FailoverInstances() {}

    /**
     * What brings a service nearer to how it is to be.
     *
     * @param isLast whether it is so afterwards
     */
    public record Step(List<Compare> compares, List<Operation> operations, boolean isLast) {}

    /** Tells whether an instance is of another data center. */
    public static boolean isStandIn(RegisteredInstance instance) {
        return instance.origin(ORIGIN) != null;
    }

    /** Counts those of a range of the registry. Instances with a lease, which most are, are not decoded for it. */
    static long count(ReadView view, KeyRange range) {
        return view.read(range, Integer.MAX_VALUE).keys().stream()
                .filter(stored -> stored.lease().equals(LeaseId.NONE) && !RegistryKeys.isDefinition(stored.key()))
                .filter(stored -> isStandIn(InstanceRecord.read(stored))).count();
    }

    /** Returns what holds as long as one healthy instance of the service's own stays as it is; empty if there is none. */
    public static Optional<Compare> ownHealthy(ReadView view, ServiceKey service) {
        List<Compare> found = new ArrayList<>();
        view.scan(RegistryKeys.instances(service), stored -> {
            RegisteredInstance instance = InstanceRecord.read(stored);
            if (!isStandIn(instance) && instance.status().isHealthy()) {
                found.add(Compare.modifiedAt(stored.key(), stored.modified()));
            }
            return found.isEmpty();
        });
        return found.stream().findFirst();
    }

    /** Returns what holds as long as no instance of a service is written after a view. */
    public static Compare nothingWritten(ReadView view, ServiceKey service) {
        return new Compare(RegistryKeys.instances(service), Compare.Field.MODIFIED, Compare.Relation.LESS,
                view.revision().value() + 1, null);
    }

    /**
     * Returns what makes the instances of a data center the only stand-ins of a service. New ones come before old ones go. What
     * operators have decided here about one that stays is kept.
     *
     * @param offered by their ids in that data center; none to remove all stand-ins
     */
    public static Step step(ReadView view, ServiceKey service, String datacenter,
            Map<InstanceId, Registration> offered, Instant now) {
        Map<InstanceKey, RegisteredInstance> present = new LinkedHashMap<>();
        new RegistryView(view).service(service).instances().forEach(instance -> present.put(instance.key(), instance));
        List<Compare> compares = new ArrayList<>();
        List<Operation> operations = new ArrayList<>();
        int bytes = 0;
        for (Map.Entry<InstanceId, Registration> offer : offered.entrySet()) {
            InstanceKey key = new InstanceKey(service, id(datacenter, offer.getKey()));
            Registration registration = marked(key, datacenter, offer.getValue());
            RegisteredInstance before = present.remove(key);
            if (before != null && (!isStandIn(before) || before.registration().equals(registration))) {
                continue;
            }
            if (operations.size() == MAX_WRITES || bytes > MAX_BYTES) {
                return new Step(compares, operations, false);
            }
            Value value = InstanceRecord.write(written(view, key, before, registration, now));
            bytes += value.size();
            compares.add(before == null ? Compare.absent(RegistryKeys.of(key)) : unchanged(before));
            operations.add(new PutKey(RegistryKeys.of(key), value).withoutPrevious());
        }
        for (RegisteredInstance left : present.values().stream().filter(FailoverInstances::isStandIn).toList()) {
            if (operations.size() == MAX_WRITES) {
                return new Step(compares, operations, false);
            }
            compares.add(unchanged(left));
            operations.add(new DeleteKeys(RegistryKeys.of(left.key())).withoutPrevious());
        }
        return new Step(compares, operations, true);
    }

    private static Compare unchanged(RegisteredInstance instance) {
        return Compare.modifiedAt(RegistryKeys.of(instance.key()), new Revision(instance.revision()));
    }

    private static RegisteredInstance written(ReadView view, InstanceKey key, @Nullable RegisteredInstance before,
            Registration registration, Instant now) {
        RegisteredInstance instance = before == null
                ? RegisteredInstance.of(key, registration, now)
                : before.amended(registration, now, FlapRules.DEFAULT);
        HostMaintenance maintenance = view
                .find(RegistryKeys.ofHost(key.service().namespace(), registration.endpoint().host()))
                .map(HostRecord::read).orElse(null);
        return instance.with(instance.interventions().during(maintenance), now);
    }

    /** The same id is likely to be in use in both data centers. */
    private static InstanceId id(String datacenter, InstanceId there) {
        String id = datacenter + ":" + there;
        return new InstanceId(id.length() <= MAX_ID
                ? id
                : datacenter + ":" + UUID.nameUUIDFromBytes(there.value().getBytes(StandardCharsets.UTF_8)));
    }

    private static Registration marked(InstanceKey key, String datacenter, Registration offered) {
        Traits traits = offered.traits();
        Endpoint endpoint = offered.endpoint();
        Map<String, String> metadata = new HashMap<>(traits.metadata());
        if (metadata.size() < FreeText.MAX_ENTRIES || metadata.containsKey(MARK)) {
            metadata.put(MARK, datacenter);
        }
        ForeignRegistration declared = new ForeignRegistration(key.service().name().value(), key.id().value(),
                endpoint.host(),
                endpoint.port(), List.copyOf(traits.tags()), Map.of());
        return new Registration(endpoint, null, offered.status(),
                new Traits(traits.zone(), traits.cluster(), traits.version(), traits.tags(), traits.weight(), metadata),
                List.of(), new Origin(ORIGIN, declared, Map.of("datacenter", datacenter), Set.of()));
    }
}
