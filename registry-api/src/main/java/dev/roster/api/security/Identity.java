package dev.roster.api.security;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The authenticated identity of the caller.
 *
 * @param name name of the user, or {@code namespace:application}
 * @param role the highest role that the caller has anywhere
 * @param everywhere the role that the caller has in all namespaces and in what belongs to none, null for none
 * @param grants the caller's grants in namespaces
 * @param secrets whether the caller may read the configuration secrets of all namespaces
 * @param secretNamespaces of which namespaces the caller may read them otherwise
 */
public record Identity(String name, Role role, @Nullable Role everywhere, List<NamespaceGrants> grants, boolean secrets,
        List<String> secretNamespaces) {
    public Identity {
        grants = grants == null ? List.of() : List.copyOf(grants);
        secretNamespaces = secretNamespaces == null ? List.of() : List.copyOf(secretNamespaces);
    }

    /** Creates an identity that may read no secrets. */
    public Identity(String name, Role role, @Nullable Role everywhere, List<NamespaceGrants> grants) {
        this(name, role, everywhere, grants, false, List.of());
    }
}
