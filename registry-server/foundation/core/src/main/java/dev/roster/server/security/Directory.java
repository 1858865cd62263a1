package dev.roster.server.security;

import dev.roster.server.security.AccessException.ProviderAwayException;
import dev.roster.server.security.ExternalIdentity.Person;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An external user directory that checks passwords, such as LDAP. Thread-safe. */
public interface Directory {

    String name();

    /**
     * Returns the person, empty if name or password is wrong. Takes a few seconds at most.
     *
     * @param name the name in any form, without the directory suffix
     * @throws ProviderAwayException if the directory is unreachable
     */
    Optional<Person> find(String name, String password);

    /**
     * Returns a user with the current name and groups, without their password; empty if the user was removed or disabled.
     *
     * @param origin null for a user of whom only the name is known
     * @throws ProviderAwayException if the directory is unreachable
     */
    Optional<Person> lookUp(String name, ExternalIdentity.@Nullable Origin origin);
}
