package dev.roster.server.coordination;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AccessScope.Kind;

/** Identifies a barrier, which need not exist yet. */
public record BarrierKey(NamespaceName namespace, ObjectName name) {

    /** Returns its scope for access checks. */
    public AccessScope place() {
        return AccessScope.of(Kind.KEYS, namespace, name.value());
    }

    @Override
    public String toString() {
        return "barrier " + namespace + '/' + name;
    }
}
