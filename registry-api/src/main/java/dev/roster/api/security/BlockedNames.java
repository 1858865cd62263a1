package dev.roster.api.security;

import java.util.List;

/**
 * The blocked people that the caller may know of.
 *
 * @param names of local users and external accounts, sorted
 */
public record BlockedNames(List<String> names) {

    public BlockedNames {
        names = List.copyOf(names);
    }
}
