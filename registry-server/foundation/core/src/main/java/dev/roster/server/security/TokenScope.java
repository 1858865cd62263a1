package dev.roster.server.security;

import dev.roster.server.argument.NamespaceSelector;
import dev.roster.server.security.ExternalIdentity.Person;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The owner and restrictions of a token, beyond its user.
 *
 * @param application the owning application, null for a user
 * @param grants the upper bound on its rights; empty for all of its user's
 * @param renewableUntil the latest expiry of any successor, null if it is not renewable
 * @param first the original token that it renews, null if it is the original
 * @param person the directory user as of the last lookup, null for users and applications
 */
public record TokenScope(@Nullable ApplicationName application, SortedMap<NamespaceSelector, List<Grant>> grants,
        @Nullable Instant renewableUntil, @Nullable TokenId first, @Nullable Person person) {

    /** The scope of an unrestricted user token. */
    public static final TokenScope USER = new TokenScope(null, Collections.emptySortedMap(), null, null,
            null);

    public TokenScope {
        grants = Collections.unmodifiableSortedMap(grants);
    }

    /** Returns the scope of a token that is restricted by grants or belongs to a directory user. */
    static TokenScope of(SortedMap<NamespaceSelector, List<Grant>> grants, @Nullable Person person) {
        return grants.isEmpty() && person == null ? USER : new TokenScope(null, grants, null, null, person);
    }

    /** Returns the upper bound on the rights of a token with this scope. */
    Rights limit(Role role) {
        return grants.isEmpty() ? Rights.of(role) : Rights.of(Role.NONE, grants).within(Rights.of(role));
    }
}
