package dev.roster.server.subscriber;

import dev.roster.server.registry.ServiceHealth;
import dev.roster.server.subscriber.ClusterSubscribers.Subscriber;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
/**
 * Tells of which service a stream is, which streams do not say. The token of an application counts first, then a subscriber that is
 * called as an instance, then the host. An id or a host that several services have tells nothing.
 */
final class StreamOrigins {
    private final Map<String, Optional<String>> byCaller = new HashMap<>();
    private final Map<String, Optional<String>> byId = new HashMap<>();
    private final Map<String, Optional<String>> byHost = new HashMap<>();

    StreamOrigins(List<ServiceHealth> services) {
        for (ServiceHealth service : services) {
            Optional<String> name = Optional.of(service.key().name().value());
            byCaller.put(service.key().namespace() + ":" + service.key().name(), name);
            service.addresses().forEach((id, host) -> {
                byId.merge(id, name, StreamOrigins::ifSame);
                byHost.merge(host, name, StreamOrigins::ifSame);
            });
        }
    }

    /** Returns the name of the service, if that can be told. */
    Optional<String> find(Subscriber stream) {
        return byCaller.getOrDefault(stream.caller(), Optional.empty())
                .or(() -> Optional.ofNullable(stream.name())
                        .flatMap(name -> byId.getOrDefault(name.value().toLowerCase(Locale.ROOT), Optional.empty())))
                .or(() -> byHost.getOrDefault(stream.address(), Optional.empty()));
    }

    private static Optional<String> ifSame(Optional<String> one, Optional<String> other) {
        return one.equals(other) ? one : Optional.empty();
    }
}
