package dev.roster.server.identity;

import dev.roster.server.security.UserName;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Maps a provider's groups to Roster groups.
 *
 * @param names keyed by the provider's name; empty to use names unchanged
 */
public record GroupNames(Map<String, List<UserName>> names) {

    public GroupNames {
        names = Map.copyOf(names);
    }

    /** Creates the mapping from rules; without any, names are used unchanged. */
    public static GroupNames of(List<GroupRule> rules) {
        return new GroupNames(rules.stream()
                .collect(Collectors.groupingBy(GroupRule::theirs,
                        Collectors.mapping(GroupRule::ours, Collectors.toUnmodifiableList()))));
    }

    /** Returns the Roster groups, omitting unmapped and invalid names. */
    SortedSet<UserName> translate(Collection<String> theirs) {
        return theirs.stream().flatMap(name -> translate(name).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private List<UserName> translate(String theirs) {
        if (!names.isEmpty()) {
            return names.getOrDefault(theirs, List.of());
        }
        return UserName.isValid(theirs) ? List.of(new UserName(theirs)) : List.of();
    }
}
