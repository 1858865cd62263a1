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
        @Nullable String owner, @Nullable String originalName) {

    /** Creates one that involves no other protocol. */
    public ServiceSummary(String namespace, String name, int instances, int healthy, boolean protectionActive,
            @Nullable String owner) {
        this(namespace, name, instances, healthy, protectionActive, owner, null);
    }

    /** Creates the summary of a service with only healthy instances and no owner. */
    public ServiceSummary(String namespace, String name, int instances) {
        this(namespace, name, instances, instances, false, null);
    }
}
