package dev.roster.server.security;

import dev.roster.server.argument.NamespaceName;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A token, without its secret.
 *
 * @param id names it
 * @param user name of who made it: a user, or somebody whom a provider vouched for
 * @param role what it may do, unless the user may do less by now
 * @param description what it is for
 * @param createdAt when it was made
 * @param expiresAt when it ends
 * @param secrets of which namespaces it may read the secrets of configuration, as far as its user could still give that right
 * @param scope what it is for
 */
public record Token(TokenId id, String user, Role role, String description, Instant createdAt, Instant expiresAt,
        SecretsRight secrets, TokenScope scope) {

    /** Makes one that may do what its user may. */
    public Token(TokenId id, String user, Role role, String description, Instant createdAt, Instant expiresAt,
            SecretsRight secrets) {
        this(id, user, role, description, createdAt, expiresAt, secrets, TokenScope.USER);
    }

    /** Tells whether it may do more than it was used for. An application's token may do what the application may. */
    public boolean mayMoreThan(TokenUses.Use use) {
        return scope.application() == null && !narrowedTo(use).equals(this);
    }

    /** Returns the same token without what it was not used for. */
    Token narrowedTo(TokenUses.Use use) {
        Role least = role.includes(use.role()) ? use.role() : role;
        SortedMap<NamespaceName, List<Grant>> grants = new TreeMap<>(scope.grants());
        if (!use.everywhere() && least != Role.NONE) {
            grants.keySet().retainAll(use.namespaces());
            if (scope.grants().isEmpty()) {
                use.namespaces().forEach(namespace -> grants.put(namespace, List.of(new Grant(least))));
            }
        }
        return new Token(id, user, least, description, createdAt, expiresAt, secrets,
                TokenScope.of(grants, scope.person()));
    }

    /** Returns the name of the caller that it stands for. */
    String callerName() {
        ApplicationName application = scope.application();
        return application == null ? user : application.toString();
    }

    /** Tells whether it is for a user, and ends with them. */
    boolean isOf(UserName name) {
        return scope.application() == null && user.equals(name.value());
    }
}
