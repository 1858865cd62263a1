package dev.roster.client;

import dev.roster.api.Page;
import dev.roster.api.cluster.ClusterStatus;

/**
 * The cluster as a whole. Thread-safe. Every method calls the server, blocks until it responds, and throws a
 * {@link RosterException} on failure.
 */
public interface ClusterOperations {

    /** Returns the cluster as the responding member sees it. */
    ClusterStatus status();

    /** Returns the namespaces in use, by name. */
    Page<String> namespaces();
}
