package dev.roster.server.coordination;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.AccessScope;
import java.util.Locale;

/** Something that can be claimed: a lock, an election or a semaphore. It need not be there before. */
public record ClaimTarget(ClaimKind kind, NamespaceName namespace, ObjectName name) {

    /** Returns where it is, for the decision who may do something to it. */
    public AccessScope place() {
        return AccessScope.of(AccessScope.Kind.KEYS, namespace, name.value());
    }

    @Override
    public String toString() {
        return kind.label() + ' ' + namespace + '/' + name;
    }

    /** What can be claimed. Names of different kinds have nothing to do with each other. */
    public enum ClaimKind {
        /** Held by one session at a time. */
        LOCK,
        /** Likewise; who holds it says something to all others. */
        ELECTION,
        /** Held by as many as it has permits. */
        SEMAPHORE;

        /** Returns the kind as people write it: in lower case. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** Tells whether one session at a time holds it. */
        boolean isExclusive() {
            return this != SEMAPHORE;
        }
    }
}
