package dev.roster.server.protocol.plugin;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.security.Caller;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Lets DNS run the prepared queries that Consul's clients have defined. Never blocks. */
public interface NamedQueries {

    /**
     * What a query has found.
     *
     * @param instances the same object for as long as the result is cached
     * @param ttl of its DNS records, null if the query sets none
     */
    record Found(String service, List<RegisteredInstance> instances, @Nullable Duration ttl) {}

    /** Runs a query with the caller's rights; empty if the namespace has none for this name. */
    Optional<Found> run(Caller caller, NamespaceName namespace, String name);
}
