package dev.roster.server.security;

import java.time.Instant;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A group of users with shared rights.
 *
 * @param name its name, in the form of a user name
 * @param role the global role that it adds to its members
 * @param secrets the namespaces whose secrets its members may read
 * @param members its members
 * @param createdAt when it was created, by the receiving member's clock
 * @param revision store revision of its last change
 */
public record Group(UserName name, Role role, SecretsRight secrets, SortedSet<UserName> members, Instant createdAt,
        long revision) {
    public Group {
        members = Collections.unmodifiableSortedSet(new TreeSet<>(members));
    }
}
