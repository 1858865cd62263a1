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
 */
public record Group(String name, @Nullable Role role, List<String> members, Instant createdAt, long revision) {
    public Group {
        members = List.copyOf(members);
    }
}
