package dev.roster.server.security;

import dev.roster.server.argument.NamespaceName;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The scope of an action: global, a namespace, or some resources in it. Features pass it to every access check, see
 * {@link Caller#require(Role, AccessScope)}.
 *
 * @param namespace null for everywhere
 * @param kind null for the namespace as a whole
 * @param name null for all of a kind
 */
public record AccessScope(@Nullable NamespaceName namespace, @Nullable Kind kind, @Nullable String name) {

    /** The global scope, which alone covers the cluster, its members, users and the audit log. */
    public static final AccessScope EVERYWHERE = new AccessScope(null, null, null);

    /** The kinds of resource in a namespace. */
    public enum Kind {
        /** Services with their instances. */
        SERVICES,
        /** Items of configuration. */
        ITEMS,
        /** Locks, elections, semaphores, counters, queues and barriers. */
        KEYS,
        /** Keys with their values, in all trees, by their {@linkplain KeyNames names}. */
        KV;

        /** Returns the name in lower case. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns a namespace as a whole, with its rules and all that is in it. */
    public static AccessScope of(NamespaceName namespace) {
        return new AccessScope(namespace, null, null);
    }

    /** Returns all resources of one kind in a namespace. */
    public static AccessScope every(Kind kind, NamespaceName namespace) {
        return new AccessScope(namespace, kind, null);
    }

    /** Returns one resource in a namespace, whether or not it exists. */
    public static AccessScope of(Kind kind, NamespaceName namespace, String name) {
        return new AccessScope(namespace, kind, name);
    }

    /** Returns a description such as {@code items/orders in namespace shop}. */
    @Override
    public String toString() {
        if (namespace == null) {
            return "everywhere";
        }
        String where = "namespace " + namespace;
        return kind == null ? where : kind.label() + (name == null ? "" : "/" + name) + " in " + where;
    }
}
