package dev.roster.console.services;

import dev.roster.api.registry.Protection;
import dev.roster.api.registry.ServiceHealth;
import dev.roster.api.registry.ServiceInstances;
import dev.roster.console.gateway.Api;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The instances of a service and its health. They come from two calls, so they are read again if the service has changed in
 * between. Otherwise a page could list a live instance and report that the last one is lost.
 *
 * @param found has no instances if the service is unknown
 * @param health null if the service is unknown and nothing calls it
 */
record ServiceSnapshot(ServiceInstances found, @Nullable ServiceHealth health) {
    /** A large service may change all the time. Its page then shows the last attempt. */
    private static final int MAX_ATTEMPTS = 3;

    static ServiceSnapshot read(String ns, String service, Api api) {
        for (int attempt = 1;; attempt++) {
            ServiceInstances found = Services.find(ns, service, api).orElseGet(
                    () -> new ServiceInstances(ns, service, 0, null, new Protection(false, 0, 0, 0, null), List.of()));
            ServiceSnapshot snapshot = new ServiceSnapshot(found,
                    Services.health(ns, List.of(service), api).get(service));
            if (snapshot.isConsistent() || attempt == MAX_ATTEMPTS) {
                return snapshot;
            }
        }
    }

    private boolean isConsistent() {
        return health == null
                ? found.instances().isEmpty()
                : health.instances() == found.instances().size() && health.healthy() == found.instances().stream()
                        .filter(instance -> instance.status().isHealthy()).count();
    }
}
