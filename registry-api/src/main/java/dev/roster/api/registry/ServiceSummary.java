package dev.roster.api.registry;

import org.jspecify.annotations.Nullable;

/**
 * A service as a list shows it.
 *
 * @param namespace namespace of the service
 * @param name name of the service
 * @param instances how many instances are registered
 * @param healthy how many of them are healthy
 * @param protectionActive whether so many have failed at once that callers are given those that failed, too
 * @param owner who answers for it, null if that was not said
 * @param originalName the service's name in another protocol, null unless it differs
 */
public record ServiceSummary(String namespace, String name, int instances, int healthy, boolean protectionActive,
        @Nullable String owner, @Nullable String originalName) {

    /** Creates one that involves no other protocol. */
    public ServiceSummary(String namespace, String name, int instances, int healthy, boolean protectionActive,
            @Nullable String owner) {
        this(namespace, name, instances, healthy, protectionActive, owner, null);
    }

    /** Makes a service of healthy instances, for which nobody answers. */
    public ServiceSummary(String namespace, String name, int instances) {
        this(namespace, name, instances, instances, false, null);
    }
}
