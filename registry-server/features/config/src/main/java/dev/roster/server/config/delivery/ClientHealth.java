package dev.roster.server.config.delivery;

import dev.roster.server.argument.NamespaceName;
import java.time.Instant;

/** What the registry knows about reporting applications. Called often, from any thread. */
@FunctionalInterface
public interface ClientHealth {

    /** Knows no application. */
    ClientHealth UNKNOWN = (_, _, _, _) -> Standing.UNREGISTERED;

    /** The condition of an instance. */
    enum State {
        UNREGISTERED, SERVING,
        /** It runs, but gets no requests. */
        WITHDRAWN, UNHEALTHY, CRASHED,
        /** It has deregistered. */
        STOPPED
    }

    /** A state, and since when the instance is in it. */
    record Standing(State state, Instant since) {
        public static final Standing UNREGISTERED = new Standing(State.UNREGISTERED, Instant.EPOCH);
    }

    /**
     * Returns the standing of an instance.
     *
     * @param service the service that it reports, or else its application name
     * @param instance the registry id that it reports, or else its client name
     * @param seen when it has reported; an earlier end was that of another process
     */
    Standing of(NamespaceName namespace, String service, String instance, Instant seen);
}
