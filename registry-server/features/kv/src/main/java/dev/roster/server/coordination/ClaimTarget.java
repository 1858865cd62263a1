package dev.roster.server.coordination;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.AccessScope;
import java.util.Locale;

/** A lock, an election or a semaphore, which need not exist yet. */
public record ClaimTarget(ClaimKind kind, NamespaceName namespace, ObjectName name) {

    /** Returns its scope for access checks. */
    public AccessScope place() {
        return AccessScope.of(AccessScope.Kind.KEYS, namespace, name.value());
    }

    @Override
    public String toString() {
        return kind.label() + ' ' + namespace + '/' + name;
    }

    /** The kind of a claim target. Each kind has its own set of names. */
    public enum ClaimKind {
        /** Held by one session at a time. */
        LOCK,
        /** Like a lock; the holder publishes a value to all others. */
        ELECTION,
        /** Shared by holders up to its number of permits. */
        SEMAPHORE;

        /** Returns the kind in lower case. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** Returns whether one session at a time holds it. */
        boolean isExclusive() {
            return this != SEMAPHORE;
        }
    }
}
