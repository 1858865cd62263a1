package dev.roster.console.session;

import dev.roster.api.security.Role;
import dev.roster.console.gateway.AccessToken;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.AuthenticatedPrincipal;

/**
 * A signed-in user. Part of {@link SessionData}.
 *
 * @param name name of the user
 * @param role the highest role that the user had anywhere when the session began; see {@link Rights}
 * @param tokenId public id of the session's token, null for one that a provider has issued, and when security is switched off
 * @param token the session's token, null when security is switched off
 */
public record ConsoleUser(String name, Role role, @Nullable String tokenId,
        @Nullable AccessToken token) implements AuthenticatedPrincipal {
    @Override
    public String getName() {
        return name;
    }

    /** Whether the server itself keeps a password of the user; that of people whom a directory knows is changed there. */
    public boolean hasPassword() {
        return tokenId != null && !isExternal();
    }

    /** Whether the user comes from a directory or an identity provider, and so has rights only through groups. */
    public boolean isExternal() {
        return name.indexOf('@') >= 0;
    }

    /** Whether somebody else vouches for the user, who has no tokens of the server then. */
    public boolean isOfProvider() {
        return token != null && tokenId == null;
    }
}
