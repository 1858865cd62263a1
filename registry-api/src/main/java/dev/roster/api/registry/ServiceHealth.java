package dev.roster.api.registry;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * How a service is.
 *
 * @param name name of the service
 * @param need whether it needs somebody
 * @param concern the worst that is to be said of it, null if it is simply well
 * @param instances how many instances are registered
 * @param healthy how many of them take traffic
 * @param versions what they run; those that do not say do not count
 * @param zones where they are; those that do not say do not count
 * @param subscribers how many streams and protocol clients subscribe to it, at the members that have answered
 * @param changedAt when something about it changed last, as far as what is there tells; null if nothing does
 * @param owner who answers for it, null if that was not said
 * @param originalName the service's name in another protocol, null unless it differs
 */
public record ServiceHealth(String name, ServiceNeed need, @Nullable ServiceConcern concern, int instances, int healthy,
        ValueCounts versions, ValueCounts zones, int subscribers, @Nullable Instant changedAt,
        @Nullable String owner, @Nullable String originalName) {

    /** Creates one that involves no other protocol. */
    public ServiceHealth(String name, ServiceNeed need, @Nullable ServiceConcern concern, int instances, int healthy,
            ValueCounts versions, ValueCounts zones, int subscribers, @Nullable Instant changedAt,
            @Nullable String owner) {
        this(name, need, concern, instances, healthy, versions, zones, subscribers, changedAt, owner, null);
    }
}
