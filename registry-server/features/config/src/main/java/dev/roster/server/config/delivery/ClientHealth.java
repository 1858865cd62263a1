package dev.roster.server.config.delivery;

import dev.roster.server.argument.NamespaceName;

/** An external source of health information about reporting applications. Called often, from any thread. */
@FunctionalInterface
public interface ClientHealth {

    /** Treats every application as healthy. */
    ClientHealth UNKNOWN = (namespace, service, instance) -> true;

    /**
     * Returns true unless the instance is known to be unhealthy.
     *
     * @param namespace where it reports
     * @param service the service that it reports, or else its application name
     * @param instance the registry id that it reports, or else its client name
     */
    boolean isWell(NamespaceName namespace, String service, String instance);

    /** Returns true unless the instance is known to get no requests. */
    default boolean isServing(NamespaceName namespace, String service, String instance) {
        return isWell(namespace, service, instance);
    }
}
