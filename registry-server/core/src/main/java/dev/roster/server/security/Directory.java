package dev.roster.server.security;

import dev.roster.server.security.AccessException.ProviderAwayException;
import dev.roster.server.security.ExternalIdentity.Person;
import java.util.Optional;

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
}
