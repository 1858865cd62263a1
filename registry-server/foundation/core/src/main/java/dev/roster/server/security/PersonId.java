package dev.roster.server.security;

import dev.roster.server.store.ReadView;
import java.util.Optional;

/** Tells apart the people who have had the same name. An id never changes, and is never given to another person. */
public final class PersonId {
    private PersonId() {}

    /** Returns the id of the user who has a name now; empty for an application, a job of the server, and an unused name. */
    public static String of(ReadView view, String name) {
        if (ExternalIdentity.isOfPerson(name)) {
            return StoredAccounts.findByName(view, name).map(Account::id).orElse("");
        }
        return Optional.of(name).filter(UserName::isValid).flatMap(_ -> StoredUser.find(view, new UserName(name)))
                .map(user -> "user-" + user.created().value() + "-" + user.user().createdAt().toEpochMilli())
                .orElse("");
    }

    /** Returns whether the person who had a name and an id still has an account. An external one may have been renamed. */
    public static boolean exists(ReadView view, String name, String id) {
        return of(view, name).equals(id) || StoredAccounts.find(view, id).isPresent();
    }
}
