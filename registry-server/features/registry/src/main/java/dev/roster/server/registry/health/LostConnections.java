package dev.roster.server.registry.health;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegisteredService;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.registry.SuspectedInstances;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.store.ReadView;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The instances that seem to have crashed, but stay in lookups because their service cannot spare them. The member that saw
 * the connection close repeats its list every second, so nothing needs to be stored or taken back. Thread-safe.
 */
public final class LostConnections {
    private static final Duration VALID = Duration.ofSeconds(4);

    private final Map<String, Listed> byMember = new ConcurrentHashMap<>();
    private final InstantSource clock;

    private record Listed(Map<InstanceKey, Instant> since, Instant at) {}

    public LostConnections(InstantSource clock) {
        this.clock = clock;
    }

    /** Replaces a member's list, which has the time since each connection closed. */
    public void replace(String member, Map<InstanceKey, Duration> ages) {
        Instant now = clock.instant();
        byMember.put(member, new Listed(
                ages.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, one -> now.minus(one.getValue()))),
                now));
    }

    /** Returns a service with its unhealthy instances, and with the lost ones as if they were suspected. */
    public RegisteredService service(ReadView view, ServiceKey key) {
        RegisteredService service = RegistryView.withUnhealthy(view).service(key);
        return new RegisteredService(key, service.revision(), service.defined(),
                service.instances().stream().map(this::marked).toList());
    }

    /** Returns an instance as in {@link #service}. */
    public Optional<RegisteredInstance> instance(ReadView view, InstanceKey key) {
        return RegistryView.withUnhealthy(view).findInstance(key).map(this::marked);
    }

    private RegisteredInstance marked(RegisteredInstance instance) {
        return current().flatMap(lost -> Stream.ofNullable(lost.get(instance.key())))
                .filter(since -> instance.status().isHealthy() && !since.isBefore(instance.registeredAt())).findAny()
                .map(since -> SuspectedInstances.asSuspected(instance, since)).orElse(instance);
    }

    List<ServiceKey> services(NamespaceName namespace) {
        return current().flatMap(lost -> lost.keySet().stream()).map(InstanceKey::service)
                .filter(service -> service.namespace().equals(namespace)).distinct().toList();
    }

    private Stream<Map<InstanceKey, Instant>> current() {
        Instant oldest = clock.instant().minus(VALID);
        return byMember.values().stream().filter(one -> one.at.isAfter(oldest)).map(Listed::since);
    }
}
