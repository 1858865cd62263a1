package dev.roster.server.registry;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.registry.OperatorOverrides.HostMaintenance;
import dev.roster.server.registry.instance.Endpoint;
import dev.roster.server.registry.instance.FlapRules;
import dev.roster.server.registry.instance.Traits;
import dev.roster.server.registry.name.FreeText;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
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
 * Instances of another data center that fill in while a service has no healthy local ones. They are ordinary persistent
 * instances, so every registry reader finds them. Does no access check. Thread-safe.
 */
public final class FailoverInstances {
    /** Their origin protocol, which clients cannot set. */
    public static final String ORIGIN = "federation";

    /** The metadata key that names the data center. */
    public static final String MARK = "roster.datacenter";

    /** Limits of one step, which must fit into one command with a compare per instance. */
    private static final int MAX_WRITES = 500;
    private static final int MAX_BYTES = 1024 * 1024;

    private static final int MAX_ID = 128;

    private FailoverInstances() {}

    /**
     * One transaction towards the desired state of a service.
     *
     * @param isLast whether it reaches that state
     */
    public record Step(List<Compare> compares, List<Operation> operations, boolean isLast) {}

    /**
     * An instance of another data center.
     *
     * @param tags all its tags, also those that do not fit its traits
     * @param longMetadata the entries that do not fit its traits
     */
    public record Offer(Registration registration, List<String> tags, Map<String, String> longMetadata) {
        /** Creates an offer that has only what its traits hold. */
        public Offer(Registration registration) {
            this(registration, List.copyOf(registration.traits().tags()), Map.of());
        }
    }

    /** Returns whether an instance is a failover instance. */
    public static boolean isStandIn(RegisteredInstance instance) {
        return instance.origin(ORIGIN) != null;
    }

    /** Counts the failover instances in a key range. Skips decoding leased instances, which are the majority. */
    static long count(ReadView view, KeyRange range) {
        return view.read(range, Integer.MAX_VALUE).keys().stream()
                .filter(stored -> stored.lease().equals(LeaseId.NONE) && !RegistryKeys.isDefinition(stored.key()))
                .filter(stored -> isStandIn(InstanceRecord.read(stored))).count();
    }

    /** Returns a guard that one healthy local instance is unchanged; empty if there is none. */
    public static Optional<Compare> ownHealthy(ReadView view, ServiceKey service) {
        List<Compare> found = new ArrayList<>();
        view.scan(RegistryKeys.instances(service), stored -> {
            RegisteredInstance instance = InstanceRecord.read(stored);
            if (!isStandIn(instance) && instance.status().isHealthy() && !instance.isLastResort()) {
                found.add(Compare.modifiedAt(stored.key(), stored.modified()));
            }
            return found.isEmpty();
        });
        return found.stream().findFirst();
    }

    /** Returns a guard that no instance of the service was written after the view. */
    public static Compare nothingWritten(ReadView view, ServiceKey service) {
        return new Compare(RegistryKeys.instances(service), Compare.Field.MODIFIED, Compare.Relation.LESS,
                view.revision().value() + 1, null);
    }

    /**
     * Returns the next step to make the offered instances the service's only failover instances. Adds before it
     * removes, and keeps local operator overrides of instances that stay.
     *
     * @param offered by id in their data center; empty to remove all failover instances
     */
    public static Step step(ReadView view, ServiceKey service, String datacenter,
            Map<InstanceId, Offer> offered, Instant now) {
        Map<InstanceKey, RegisteredInstance> present = new LinkedHashMap<>();
        new RegistryView(view).service(service).instances().forEach(instance -> present.put(instance.key(), instance));
        List<Compare> compares = new ArrayList<>();
        List<Operation> operations = new ArrayList<>();
        int bytes = 0;
        for (Map.Entry<InstanceId, Offer> offer : offered.entrySet()) {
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

    /** Returns the instances that a failover would write, with local overrides and host maintenance. */
    public static List<RegisteredInstance> preview(ReadView view, ServiceKey service, String datacenter,
            Map<InstanceId, Offer> offered, Instant now) {
        return offered.entrySet().stream().map(offer -> {
            InstanceKey key = new InstanceKey(service, id(datacenter, offer.getKey()));
            RegisteredInstance before = new RegistryView(view).findInstance(key).filter(FailoverInstances::isStandIn)
                    .orElse(null);
            return written(view, key, before, marked(key, datacenter, offer.getValue()), now);
        }).toList();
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

    /** Prefixes the id, because both data centers are likely to use the same ids. */
    private static InstanceId id(String datacenter, InstanceId there) {
        String id = datacenter + ":" + there;
        return new InstanceId(id.length() <= MAX_ID
                ? id
                : datacenter + ":" + UUID.nameUUIDFromBytes(there.value().getBytes(StandardCharsets.UTF_8)));
    }

    private static Registration marked(InstanceKey key, String datacenter, Offer offer) {
        Registration offered = offer.registration();
        Traits traits = offered.traits();
        Endpoint endpoint = offered.endpoint();
        Map<String, String> metadata = new HashMap<>(traits.metadata());
        if (metadata.size() < FreeText.MAX_ENTRIES || metadata.containsKey(MARK)) {
            metadata.put(MARK, datacenter);
        }
        Origin origin;
        try {
            origin = origin(key, datacenter, offer);
        } catch (InvalidArgumentException _) {
            // The longer id can bring an origin over its size limit, which must not stop the failover.
            origin = origin(key, datacenter, new Offer(offered));
        }
        return new Registration(endpoint, null, offered.status(),
                new Traits(traits.zone(), traits.cluster(), traits.version(), traits.tags(), traits.weight(), metadata),
                List.of(), origin);
    }

    private static Origin origin(InstanceKey key, String datacenter, Offer offer) {
        Endpoint endpoint = offer.registration.endpoint();
        ForeignRegistration declared = new ForeignRegistration(key.service().name().value(), key.id().value(),
                endpoint.host(), endpoint.port(), offer.tags, offer.longMetadata);
        return new Origin(ORIGIN, declared, Map.of("datacenter", datacenter), Set.of());
    }
}
