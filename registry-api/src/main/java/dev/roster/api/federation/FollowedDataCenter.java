package dev.roster.api.federation;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A data center that is followed.
 *
 * @param link the status of the link to it
 * @param revision its revision that is stored here, null while there is none or a snapshot is being taken
 * @param services the namespace here for each of its namespaces whose services are followed
 * @param instances how many of its healthy instances are known here
 * @param failoverCount how many services are served by it now
 * @param failovers the first 100 of them, by namespace and name
 * @param promotions its namespaces whose configuration is followed
 */
public record FollowedDataCenter(DataCenterLink link, @Nullable Long revision, Map<String, String> services,
        long instances, long failoverCount, List<ServiceFailover> failovers, List<ConfigPromotion> promotions) {
    public FollowedDataCenter {
        services = Collections.unmodifiableMap(new TreeMap<>(services));
        failovers = List.copyOf(failovers);
        promotions = List.copyOf(promotions);
    }
}
