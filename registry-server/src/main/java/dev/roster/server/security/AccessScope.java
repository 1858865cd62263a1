package dev.roster.server.security;

import dev.roster.server.argument.NamespaceName;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Where something is done: everywhere, in a namespace, or to some of what is in it. Features say it with every decision, see
 * {@link Caller#require(Role, AccessScope)}.
 *
 * @param namespace null for everywhere
 * @param kind null for the namespace as a whole
 * @param name null for all of a kind
 */
public record AccessScope(@Nullable NamespaceName namespace, @Nullable Kind kind, @Nullable String name) {

    /** Everywhere: the cluster, its members, users and audit log are nowhere else. */
    public static final AccessScope EVERYWHERE = new AccessScope(null, null, null);

    /** What there is in a namespace. */
    public enum Kind {
        /** Services with their instances. */
        SERVICES,
        /** Items of configuration. */
        ITEMS,
        /** Locks, elections, semaphores, counters, queues and barriers. */
        KEYS,
        /** Keys with their values, in all trees, by their {@linkplain KeyNames names}. */
        KV;

        /** Returns the name as people write it. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns a namespace as a whole, with its rules and all that is in it. */
    public static AccessScope of(NamespaceName namespace) {
        return new AccessScope(namespace, null, null);
    }

    /** Returns everything of one kind in a namespace. */
    public static AccessScope every(Kind kind, NamespaceName namespace) {
        return new AccessScope(namespace, kind, null);
    }

    /** Returns one thing in a namespace, whether it is there or not. */
    public static AccessScope of(Kind kind, NamespaceName namespace, String name) {
        return new AccessScope(namespace, kind, name);
    }

    /** Returns it for people, such as {@code items/orders in namespace shop}. */
    @Override
    public String toString() {
        if (namespace == null) {
            return "everywhere";
        }
        String where = "namespace " + namespace;
        return kind == null ? where : kind.label() + (name == null ? "" : "/" + name) + " in " + where;
    }
}
