package dev.roster.api.registry;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The health of a service.
 *
 * @param name name of the service
 * @param need whether it needs attention
 * @param concern its most severe concern, null if it is fully healthy
 * @param instances how many instances are registered
 * @param healthy how many of them take traffic
 * @param versions their versions; instances that report none are not counted
 * @param zones their zones; instances that report none are not counted
 * @param subscribers how many streams and protocol clients subscribe to it, at the members that have responded
 * @param changedAt when it last changed, as far as the current data shows; null if unknown
 * @param owner the responsible owner, null if not specified
 * @param originalName the service's name in another protocol, null unless it differs
 */
public record ServiceHealth(String name, ServiceNeed need, @Nullable ServiceConcern concern, int instances, int healthy,
        ValueCounts versions, ValueCounts zones, int subscribers, @Nullable Instant changedAt,
        @Nullable String owner, @Nullable String originalName) {}
