package dev.roster.api.security;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A token, without its secret.
 *
 * @param id public id, used to revoke it
 * @param user the user who issued it
 * @param role its maximum role
 * @param description what it is for
 * @param createdAt when it was created
 * @param expiresAt when it expires
 * @param secrets whether it may read the configuration secrets of all namespaces
 * @param secretNamespaces of which namespaces it may read them otherwise
 * @param application whose token it is, as {@code namespace:application}; null if it is the user's
 * @param grants the grants that limit its access; empty for wherever its user has access
 * @param renewableUntil until when the application can renew it, null for never
 * @param use what it was used for, null if that is not known
 */
public record Token(String id, String user, Role role, String description, Instant createdAt, Instant expiresAt,
        boolean secrets, List<String> secretNamespaces, @Nullable String application, List<NamespaceGrants> grants,
        @Nullable Instant renewableUntil, @Nullable TokenUse use) {

    /** Treats missing namespaces or grants in a response as empty. */
    public Token {
        secretNamespaces = secretNamespaces == null ? List.of() : List.copyOf(secretNamespaces);
        grants = grants == null ? List.of() : List.copyOf(grants);
    }
}
