package dev.roster.server.security;

import java.time.Instant;

/**
 * A user, without the password.
 *
 * @param name its name
 * @param role what the user may do
 * @param createdAt when the user was created, by the receiving member's clock
 * @param secrets the namespaces whose configuration secrets the user may read
 */
public record User(UserName name, Role role, Instant createdAt, SecretsRight secrets) {

    /** Creates a user who may read no secrets. */
    public User(UserName name, Role role, Instant createdAt) {
        this(name, role, createdAt, SecretsRight.NONE);
    }
}
