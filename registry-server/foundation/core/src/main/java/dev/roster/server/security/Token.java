package dev.roster.server.security;

import dev.roster.server.argument.NamespaceSelector;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A token, without its secret.
 *
 * @param id its public id
 * @param user the user or external user who issued it
 * @param role its role, capped by the user's current rights
 * @param description what it is for
 * @param createdAt when it was issued
 * @param expiresAt when it expires
 * @param secrets the namespaces whose secrets it may read, capped by what its user could still grant
 * @param scope its owner and restrictions
 */
public record Token(TokenId id, String user, Role role, String description, Instant createdAt, Instant expiresAt,
        SecretsRight secrets, TokenScope scope) {

    /** Creates a token with the default user scope. */
    public Token(TokenId id, String user, Role role, String description, Instant createdAt, Instant expiresAt,
            SecretsRight secrets) {
        this(id, user, role, description, createdAt, expiresAt, secrets, TokenScope.USER);
    }

    /** Returns whether it has more rights than it has used. Always false for an application's token. */
    public boolean mayMoreThan(TokenUses.Use use) {
        return scope.application() == null && !narrowedTo(use).equals(this);
    }

    /** Returns a copy without the unused rights. */
    Token narrowedTo(TokenUses.Use use) {
        Role least = role.includes(use.role()) ? use.role() : role;
        SortedMap<NamespaceSelector, List<Grant>> grants = new TreeMap<>(scope.grants());
        if (!use.everywhere() && least != Role.NONE) {
            grants.keySet().removeIf(selector -> use.namespaces().stream().noneMatch(selector::covers));
            if (scope.grants().isEmpty()) {
                use.namespaces().forEach(namespace -> grants.put(namespace, List.of(new Grant(least))));
            }
        }
        return new Token(id, user, least, description, createdAt, expiresAt, secrets,
                TokenScope.of(grants, scope.person()));
    }

    /** Returns a copy for a directory user whose groups have changed. */
    Token of(ExternalIdentity.Person person) {
        return new Token(id, user, role, description, createdAt, expiresAt, secrets,
                TokenScope.of(scope.grants(), person));
    }

    /** Returns the name of the caller that it stands for. */
    public String callerName() {
        ApplicationName application = scope.application();
        return application == null ? user : application.toString();
    }

    /** Returns whether it belongs to this user, and so is deleted with the user. */
    boolean isOf(UserName name) {
        return scope.application() == null && user.equals(name.value());
    }
}
