package dev.roster.api.overview;

import dev.roster.api.registry.ServiceNeed;
import org.jspecify.annotations.Nullable;

/**
 * A service that a search has found.
 *
 * @param namespace its namespace
 * @param name its name
 * @param need whether it needs attention
 * @param instances how many instances are registered
 * @param healthy how many of them take traffic
 * @param owner the responsible owner, null if not specified
 * @param originalName the service's name in another protocol, null unless it differs
 */
public record ServiceHit(String namespace, String name, ServiceNeed need, int instances, int healthy,
        @Nullable String owner, @Nullable String originalName) {}
