package dev.roster.server.registry.index;

import dev.roster.server.registry.RegisteredInstance;

/**
 * A change of an instance.
 *
 * @param revision store revision of the change
 * @param kind what happened
 * @param instance as it was afterwards; as it was last, if it was removed
 */
public record RecentChange(long revision, Kind kind, RegisteredInstance instance) {

    /** What happened to an instance. */
    public enum Kind {
        ADDED, MODIFIED, REMOVED
    }
}
