package dev.roster.server.protocol.nacos.naming;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.protocol.nacos.Fields;
import dev.roster.server.protocol.nacos.Request;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.index.IndexedService;
import dev.roster.server.registry.index.RegistrySnapshot;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Which instances a client asks for.
 *
 * @param clusters with commas between them, as the client wrote them; empty for all
 */
record Query(ServiceKey key, GroupedName service, String clusters, boolean healthyOnly) {
    private static final int MAX_CLUSTERS_CHARACTERS = 512;

    /** Reads a query, and denies a caller who may not read the service. */
    static Query read(Caller caller, Request request) {
        Fields fields = request.fields();
        GroupedName service = GroupedName.read(fields);
        ServiceKey key = service.key(request.namespace());
        caller.require(Role.READER, key.place());
        String clusters = fields.text("clusters", fields.text("cluster", fields.text("clusterName")));
        if (clusters.length() > MAX_CLUSTERS_CHARACTERS) {
            throw new InvalidArgumentException("clusters", clusters,
                    "at most " + MAX_CLUSTERS_CHARACTERS + " characters");
        }
        return new Query(key, service, clusters, fields.flag("healthyOnly", false));
    }

    /** Finds the service. Unlike the index, Nacos is case-sensitive. */
    Optional<IndexedService> find(RegistrySnapshot snapshot) {
        return snapshot.find(key.name().value()).filter(found -> found.key().equals(key));
    }

    /** Returns the instances in its clusters, whatever their status. */
    Stream<RegisteredInstance> instances(RegistrySnapshot snapshot) {
        Set<String> wanted = Set.copyOf(List.of(clusters.split(",", -1)));
        return find(snapshot).map(IndexedService::instances).orElse(List.of()).stream()
                .filter(instance -> clusters.isEmpty()
                        || wanted.contains(NacosInstance.Address.of(instance).cluster()));
    }

    /** Returns about how much memory a subscription to it takes. */
    long bytes() {
        return 512L + service.group().length() + service.name().length() + clusters.length();
    }
}
