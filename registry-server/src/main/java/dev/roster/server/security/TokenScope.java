package dev.roster.server.security;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.ExternalIdentity.Person;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * What a token is for, when it is not just for its user.
 *
 * @param application that shows it, null for a user
 * @param grants where it may do something, and what, at most; empty for wherever its user may
 * @param renewableUntil when the last of its successors ends at the latest, null if there is to be none
 * @param first the token that it is a successor of, null if it is the first
 * @param person for whom a directory has vouched when the token was made, null for users and applications
 */
public record TokenScope(@Nullable ApplicationName application, SortedMap<NamespaceName, List<Grant>> grants,
        @Nullable Instant renewableUntil, @Nullable TokenId first, @Nullable Person person) {

    /** That of a token which may do what its user may. */
    public static final TokenScope USER = new TokenScope(null, Collections.emptySortedMap(), null, null,
            null);

    public TokenScope {
        grants = Collections.unmodifiableSortedMap(grants);
    }

    /** Returns that of a token which may do less than its user, or than the person that a directory has vouched for. */
    static TokenScope of(SortedMap<NamespaceName, List<Grant>> grants, @Nullable Person person) {
        return grants.isEmpty() && person == null ? USER : new TokenScope(null, grants, null, null, person);
    }

    /** Returns what a token of this scope may do at most. */
    Rights limit(Role role) {
        return grants.isEmpty() ? Rights.of(role) : Rights.of(Role.NONE, grants).within(Rights.of(role));
    }
}
