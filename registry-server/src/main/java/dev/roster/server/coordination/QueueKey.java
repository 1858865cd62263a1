package dev.roster.server.coordination;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AccessScope.Kind;

/** Names a queue. It need not be there before. */
public record QueueKey(NamespaceName namespace, ObjectName name) {

    /** Returns where it is, for the decision who may do something to it. */
    public AccessScope place() {
        return AccessScope.of(Kind.KEYS, namespace, name.value());
    }

    @Override
    public String toString() {
        return "queue " + namespace + '/' + name;
    }
}
