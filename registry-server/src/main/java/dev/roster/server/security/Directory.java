package dev.roster.server.security;

import dev.roster.server.security.AccessException.ProviderAwayException;
import dev.roster.server.security.ExternalIdentity.Person;
import java.util.Optional;

/** Knows people by name and password, as LDAP directories do. May be used by any thread. */
public interface Directory {

    /** Returns its name. */
    String name();

    /**
     * Returns who somebody is, empty if name and password do not fit. Takes some seconds at most.
     *
     * @param name in whatever form it was given, without that of the directory
     * @throws ProviderAwayException if it cannot be asked now
     */
    Optional<Person> find(String name, String password);
}
