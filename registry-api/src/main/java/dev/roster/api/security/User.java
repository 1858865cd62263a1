package dev.roster.api.security;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A user.
 *
 * @param name unique, 1 to 63 characters of {@code [a-z0-9._-]}
 * @param role the user's global role; null if the user has only grants
 * @param createdAt when the user was created
 * @param secrets whether the user may read the configuration secrets of all namespaces
 * @param secretNamespaces of which namespaces the user may read them otherwise
 */
public record User(String name, @Nullable Role role, Instant createdAt, boolean secrets,
        List<String> secretNamespaces) {

    /** Treats missing namespaces in a response as empty. */
    public User {
        secretNamespaces = secretNamespaces == null ? List.of() : List.copyOf(secretNamespaces);
    }
}
