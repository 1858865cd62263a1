package dev.roster.server.protocol.eureka;

import dev.roster.server.registry.index.IndexedService;
import dev.roster.server.registry.index.RegistrySnapshot;
import dev.roster.server.registry.name.ForeignNames;
import dev.roster.server.registry.name.ServiceKey;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Names for the services of a Nacos group, {@code <group>--<name>}, that are valid as the host of a URL. Spring Cloud
 * Gateway routes to {@code lb://<application>}, which fails with an underscore.
 */
final class HostNames {

    private HostNames() {}

    /** Returns the name without underscores if its group has one, else unchanged. */
    static String of(String service) {
        return service.lastIndexOf('_', service.indexOf("--")) < 0 ? service : service.replace('_', '-');
    }

    /** Returns whether a service of another name could have the same host name. */
    static boolean mayBeShared(String service) {
        return service.contains("--");
    }

    /** Returns what is equal for all services with the same host name. */
    static String key(String service) {
        return ForeignNames.fold(of(service));
    }

    static String key(ServiceKey service) {
        return key(service.name().value());
    }

    /** Returns the services of a name in any case, and all others with the same host name. */
    static List<IndexedService> sharing(RegistrySnapshot snapshot, String service) {
        if (!mayBeShared(service)) {
            return snapshot.named(service);
        }
        String key = key(ForeignNames.service(service).value());
        return snapshot.services().stream().filter(other -> key(other.key()).equals(key)).toList();
    }

    /** Returns the services that a lookup of a name reaches, by their own name or by their host name. */
    static List<IndexedService> find(RegistrySnapshot snapshot, String name) {
        List<IndexedService> named = snapshot.named(name);
        if (named.stream().anyMatch(IndexedService::hasInstances)) {
            return named;
        }
        List<IndexedService> sharing = sharing(snapshot, name);
        List<IndexedService> renamed = sharing.stream().filter(service -> service.instances().stream()
                .anyMatch(instance -> ListedInstance.of(instance, true).renamed().belongsTo(name))).toList();
        return renamed.isEmpty() || !contested(sharing).isEmpty() ? named : renamed;
    }

    /** Returns the keys that several services have. These keep their names, so that none gets another's traffic. */
    static Set<String> contested(List<IndexedService> services) {
        Set<String> seen = new HashSet<>();
        return services.stream().filter(service -> !service.instances().isEmpty())
                .map(service -> service.key().name().value()).filter(HostNames::mayBeShared).map(ForeignNames::fold)
                .distinct().map(HostNames::key).filter(key -> !seen.add(key)).collect(Collectors.toSet());
    }
}
