package dev.roster.server.config.gray;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.Caller;
import java.util.Set;

/** Finds instance ids in the registry, which configuration does not depend on. Called from any thread. */
@FunctionalInterface
public interface RegisteredIds {

    /** Returns those ids that an instance has in any service of the namespace that the caller may read. */
    Set<String> find(Caller caller, NamespaceName namespace, Set<String> ids);
}
