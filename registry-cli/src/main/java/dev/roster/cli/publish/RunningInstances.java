package dev.roster.cli.publish;

import dev.roster.api.config.ItemClient;
import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceReport;
import dev.roster.api.registry.ServiceInstances;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.client.RosterRejectedException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Compares the clients that report on an item with the registry, as far as the caller may read it. */
final class RunningInstances {
    private final NamespaceApi api;
    private final Map<String, Optional<List<Instance>>> services = new HashMap<>();

    RunningInstances(NamespaceApi api) {
        this.api = api;
    }

    /** Returns whether a client's instance is known to be unregistered. */
    boolean isGone(@Nullable String service, @Nullable String id) {
        return service != null && id != null
                && instances(service).filter(all -> all.stream().noneMatch(one -> one.id().equals(id))).isPresent();
    }

    /** Names the instances that import an item and have no report, as after the loss of the member that had it. */
    List<String> withoutReport(String item, List<ItemClient> clients) {
        Set<String> names = new TreeSet<>();
        clients.stream().flatMap(one -> Optional.ofNullable(one.service()).stream()).forEach(names::add);
        return names.stream().flatMap(name -> instances(name).stream()).flatMap(List::stream)
                .filter(instance -> clients.stream().noneMatch(
                        one -> instance.service().equals(one.service()) && instance.id().equals(one.instance())))
                .filter(instance -> api
                        .find(api.get("/services/{service}/instances/{id}/report", instance.service(), instance.id()),
                                InstanceReport.class)
                        .map(InstanceReport::imports)
                        .filter(imports -> imports.items().contains(api.namespace() + "/" + item)
                                && clients.stream().noneMatch(one -> one.client().equals(imports.client())))
                        .isPresent())
                .map(instance -> instance.service() + " " + instance.id()).toList();
    }

    /** Empty if the caller may not read the service, or the namespace does not know it. */
    private Optional<List<Instance>> instances(String service) {
        return services.computeIfAbsent(service, name -> {
            try {
                return api.find(api.get("/services/{service}/report", name), ServiceInstances.class)
                        .map(ServiceInstances::instances);
            } catch (RosterRejectedException e) {
                if (e.is("forbidden")) {
                    return Optional.empty();
                }
                throw e;
            }
        });
    }
}
