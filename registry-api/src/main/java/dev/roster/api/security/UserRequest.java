package dev.roster.api.security;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates or updates a user.
 *
 * @param role the user's global role; null keeps the current one
 * @param password 12 to 200 characters; null keeps the current one; required for a new user
 * @param secrets whether the user may read the configuration secrets of all namespaces; if both this and the namespaces
 *     are null, the current access is kept, which is none for a new user
 * @param secretNamespaces of which namespaces the user may read them, if not of all
 * @param keepTokens whether the user's tokens stay valid when an admin sets the password; null means that they are revoked
 */
public record UserRequest(@Nullable Role role, @Nullable String password, @Nullable Boolean secrets,
        @Nullable List<String> secretNamespaces, @Nullable Boolean keepTokens) {

    /** Creates a request with which a password that an admin sets revokes the user's tokens. */
    public UserRequest(@Nullable Role role, @Nullable String password, @Nullable Boolean secrets,
            @Nullable List<String> secretNamespaces) {
        this(role, password, secrets, secretNamespaces, null);
    }

    /** Creates a request that leaves the access to secrets unchanged. */
    public UserRequest(@Nullable Role role, @Nullable String password) {
        this(role, password, null, null);
    }

    @Override
    public String toString() {
        return "UserRequest[role=" + role + ", password=" + (password == null ? "null" : "***") + ", secrets=" + secrets
                + ", secretNamespaces=" + secretNamespaces + ", keepTokens=" + keepTokens + "]";
    }
}
