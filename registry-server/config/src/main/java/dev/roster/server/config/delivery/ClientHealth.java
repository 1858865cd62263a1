package dev.roster.server.config.delivery;

import dev.roster.server.argument.NamespaceName;

/** An external source of health information about reporting applications. Called often, from any thread. */
@FunctionalInterface
public interface ClientHealth {

    /** Treats every application as healthy. */
    ClientHealth UNKNOWN = (namespace, application, client) -> true;

    /**
     * Returns true unless the application instance is known to be unhealthy.
     *
     * @param namespace where it reports
     * @param application its name, as reported
     * @param client which of its instances
     */
    boolean isWell(NamespaceName namespace, String application, ClientName client);
}
