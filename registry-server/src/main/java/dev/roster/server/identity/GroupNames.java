package dev.roster.server.identity;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.security.UserName;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Which group of Roster a group of a provider is.
 *
 * @param names by the names that the provider has for them; empty if both call them alike
 */
public record GroupNames(Map<String, UserName> names) {

    public GroupNames {
        names = Map.copyOf(names);
    }

    /** Returns those that rules say; without any, both sides call groups alike. */
    public static GroupNames of(List<GroupRule> rules) {
        return new GroupNames(rules.stream()
                .collect(Collectors.toMap(GroupRule::theirs, GroupRule::ours, (first, second) -> first)));
    }

    /** Returns the groups of Roster; those that can be none are left out. */
    SortedSet<UserName> translate(Collection<String> theirs) {
        return theirs.stream().flatMap(name -> translate(name).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Optional<UserName> translate(String theirs) {
        if (!names.isEmpty()) {
            return Optional.ofNullable(names.get(theirs));
        }
        try {
            return Optional.of(new UserName(theirs));
        } catch (InvalidArgumentException e) {
            return Optional.empty();
        }
    }
}
