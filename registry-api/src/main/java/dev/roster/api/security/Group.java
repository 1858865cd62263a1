package dev.roster.api.security;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A group of users with shared permissions.
 *
 * @param name unique, in the same format as user names
 * @param role its members' global role, null if the group has only its grants
 * @param members names of users
 * @param createdAt when it was created
 * @param revision store revision of its last change
 * @param secrets whether its members may read the configuration secrets of all namespaces
 * @param secretNamespaces of which namespaces they may read them otherwise
 */
public record Group(String name, @Nullable Role role, List<String> members, Instant createdAt, long revision,
        boolean secrets, List<String> secretNamespaces) {
    public Group {
        members = List.copyOf(members);
        secretNamespaces = secretNamespaces == null ? List.of() : List.copyOf(secretNamespaces);
    }
}
