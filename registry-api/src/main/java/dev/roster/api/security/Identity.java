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
 */
public record Identity(String name, Role role, @Nullable Role everywhere, List<NamespaceGrants> grants) {
    public Identity {
        grants = grants == null ? List.of() : List.copyOf(grants);
    }
}
