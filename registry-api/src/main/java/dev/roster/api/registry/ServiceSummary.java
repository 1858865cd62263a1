package dev.roster.api.registry;

import org.jspecify.annotations.Nullable;

/**
 * A service as a list shows it.
 *
 * @param namespace namespace of the service
 * @param name name of the service
 * @param instances how many instances are registered
 * @param healthy how many of them are healthy
 * @param protectionActive whether so many have failed at once that callers also get the failed instances
 * @param owner the responsible owner, null if not specified
 * @param originalName the service's name in another protocol, null unless it differs
 */
public record ServiceSummary(String namespace, String name, int instances, int healthy, boolean protectionActive,
        @Nullable String owner, @Nullable String originalName) {}
