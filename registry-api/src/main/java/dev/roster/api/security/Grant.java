package dev.roster.api.security;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A role in a namespace, on all or some of its resources.
 *
 * @param role what is allowed; {@link Role#ADMIN} on a whole namespace only
 * @param kind the kind of resource; null for the whole namespace
 * @param name which resources: a name, or a prefix followed by {@code *}, such as {@code orders-*}; null for all
 */
public record Grant(Role role, @Nullable Kind kind, @Nullable String name) {

    /** Creates a grant on a whole namespace. */
    public Grant(Role role) {
        this(role, null, null);
    }

    /** Replaces each grant on {@link Kind#ALL} with one grant per kind. */
    public static List<Grant> expand(List<Grant> grants) {
        return grants.stream().flatMap(grant -> grant.kind == Kind.ALL && grant.name != null
                ? grant.onEachKind()
                : Stream.of(grant)).toList();
    }

    /** Reverses {@link #expand} for display: grants of one role and name that cover every kind become one. */
    public static List<Grant> collapse(List<Grant> grants) {
        Set<Grant> all = Set.copyOf(grants);
        return grants.stream().map(grant -> grant.name != null && grant.onEachKind().anyMatch(grant::equals)
                && grant.onEachKind().allMatch(all::contains)
                        ? new Grant(grant.role, Kind.ALL, grant.name)
                        : grant)
                .distinct().toList();
    }

    private Stream<Grant> onEachKind() {
        return EnumSet.range(Kind.SERVICES, Kind.KV).stream().map(each -> new Grant(role, each, name));
    }

    /** The kinds of resource in a namespace. */
    public enum Kind {
        /** Services with their instances. */
        SERVICES,
        /** Items of configuration. */
        ITEMS,
        /** Locks, elections, semaphores, counters, queues and barriers. */
        KEYS,
        /** Keys with their values. In a name, {@code %} and two hexadecimal digits stand for a byte, such as {@code %2A} for a star. */
        KV,
        /** All of the above, by a name, which is required. Only for requests: responses have one grant per kind. */
        ALL,
        /** The service, items, flags and routing rules of the named application, and reading the shared items. */
        OWNER,
        /** Stopping and undoing changes without review, for the named application or all. Takes the role editor. */
        ON_CALL
    }
}
