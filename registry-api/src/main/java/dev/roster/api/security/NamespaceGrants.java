package dev.roster.api.security;

import java.util.List;

/**
 * Grants in one namespace.
 *
 * @param namespace the namespace, or a pattern such as {@code pr-*}, which matches no production environment
 * @param grants the grants
 */
public record NamespaceGrants(String namespace, List<Grant> grants) {
    public NamespaceGrants {
        grants = List.copyOf(grants);
    }
}
