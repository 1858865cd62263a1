package dev.roster.api.registry;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How callers should distribute traffic among the instances of a service.
 *
 * @param namespace namespace of the service
 * @param service name of the service
 * @param revision the store revision that this shows
 * @param zone the callers' zone, null if not specified
 * @param zonePreferred whether only instances of that zone have a weight
 * @param protection the protection state, in which instance failures are attributed to the checks
 * @param changesAt when the table next changes through the passage of time alone, by the clock of the responding
 *     member; null if it does not
 * @param instances all that may be called, ordered by id
 */
public record LoadBalancingTable(String namespace, String service, long revision, @Nullable String zone,
        boolean zonePreferred, Protection protection, @Nullable Instant changesAt, List<WeightedInstance> instances) {
    public LoadBalancingTable {
        instances = List.copyOf(instances);
    }
}
