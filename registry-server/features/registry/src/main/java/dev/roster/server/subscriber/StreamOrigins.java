package dev.roster.server.subscriber;

import dev.roster.server.inventory.ProtocolReads;
import dev.roster.server.registry.health.ServiceHealth;
import dev.roster.server.subscriber.ClusterSubscribers.Subscriber;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Infers the service from which a stream comes: first by its application token, then by a subscriber name equal to an
 * instance id, then by host. An id or host that several services share is ignored.
 */
final class StreamOrigins {
    private final Map<String, Optional<String>> byCaller = new HashMap<>();
    private final Set<String> names = new HashSet<>();
    private final Map<String, Optional<String>> byId = new HashMap<>();
    private final Map<String, Optional<String>> byHost = new HashMap<>();

    /** @param wanted the addresses and lower-case names that will be looked up; there may be a million others */
    StreamOrigins(List<ServiceHealth> services, Set<String> wanted) {
        if (wanted.isEmpty()) {
            return;
        }
        for (ServiceHealth service : services) {
            Optional<String> name = Optional.of(service.key().name().value());
            names.add(service.key().name().value());
            byCaller.put(service.key().namespace() + ":" + service.key().name(), name);
            service.addresses().forEach((id, host) -> {
                if (wanted.contains(id)) {
                    byId.merge(id, name, StreamOrigins::ifSame);
                }
                if (wanted.contains(host)) {
                    byHost.merge(host, name, StreamOrigins::ifSame);
                }
            });
        }
    }

    static StreamOrigins of(List<ServiceHealth> services, Stream<Subscriber> streams) {
        Set<String> wanted = new HashSet<>();
        streams.forEach(stream -> {
            wanted.add(stream.address());
            Optional.ofNullable(stream.name()).ifPresent(name -> wanted.add(name.value().toLowerCase(Locale.ROOT)));
        });
        return new StreamOrigins(services, wanted);
    }

    /** Returns the name of the service, if it can be inferred. */
    Optional<String> find(Subscriber stream) {
        return byCaller.getOrDefault(stream.caller(), Optional.empty())
                .or(() -> Optional.ofNullable(stream.name())
                        .flatMap(name -> byId.getOrDefault(name.value().toLowerCase(Locale.ROOT), Optional.empty())))
                .or(() -> byHost.getOrDefault(stream.address(), Optional.empty()));
    }

    /**
     * Returns the service of a protocol client: by its token, by the application that it declares, or else by host. A
     * client on the host of the service that it reads is more likely a neighbour than that service.
     */
    Optional<String> find(ProtocolReads.Client client, String read) {
        return byCaller.getOrDefault(client.user(), Optional.empty()).or(() -> client.application().isEmpty()
                ? byHost.getOrDefault(client.address(), Optional.empty()).filter(name -> !name.equals(read))
                : Optional.of(client.application()).filter(names::contains));
    }

    private static Optional<String> ifSame(Optional<String> one, Optional<String> other) {
        return one.equals(other) ? one : Optional.empty();
    }
}
