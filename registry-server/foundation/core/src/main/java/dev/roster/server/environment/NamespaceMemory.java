package dev.roster.server.environment;

import dev.roster.server.argument.NamespaceName;

/** A bean that keeps something about namespaces in a member's memory. */
public interface NamespaceMemory {
    /** Drops what it has of an environment that was deleted, so that a later one of that name starts empty. */
    void forget(NamespaceName namespace);
}
