package dev.roster.api.security;

import org.jspecify.annotations.Nullable;

/**
 * A role in a namespace, on all that is in it or on some of it.
 *
 * @param role what is allowed; {@link Role#ADMIN} on a whole namespace only
 * @param kind on which things; null for the whole namespace
 * @param name on which of them: a name, or the beginning of names and {@code *}, such as {@code orders-*}; null for all
 */
public record Grant(Role role, @Nullable Kind kind, @Nullable String name) {

    /** Makes a grant on a whole namespace. */
    public Grant(Role role) {
        this(role, null, null);
    }

    /** What there is in a namespace. */
    public enum Kind {
        /** Services with their instances. */
        SERVICES,
        /** Items of configuration. */
        ITEMS,
        /** Locks, elections, semaphores, counters, queues and barriers. */
        KEYS,
        /** Keys with their values. In a name, {@code %} and two hexadecimal digits stand for a byte, such as {@code %2A} for a star. */
        KV
    }
}
