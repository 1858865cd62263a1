package dev.roster.console.flags;

import dev.roster.client.flags.Flag;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Targeting that the form can show: the first group that matches decides, and all others are split or get one variant.
 *
 * @param split percentages by variant, in the order that assigns users to them; empty for no split
 * @param fallback for users whom neither decides; empty for the default in the application's code
 */
record Targeting(List<Group> groups, Map<String, Integer> split, String fallback) {
    static final int MAX_GROUPS = 20;

    /** Returns nothing if the form cannot express the flag's targeting. */
    static Optional<Targeting> of(Flag flag) {
        List<?> branches = Operation.branches(flag);
        List<Group> groups = new ArrayList<>();
        for (int i = 0; i + 1 < branches.size() && groups.size() < MAX_GROUPS; i += 2) {
            if (branches.get(i + 1) instanceof String variant) {
                Group.of(branches.get(i), variant).ifPresent(groups::add);
            }
        }
        Object rest = branches.size() % 2 == 1 ? branches.getLast() : null;
        Map<String, Integer> split = Operation.of(rest).weights();
        return groups.size() == branches.size() / 2 && (rest == null || rest instanceof String || sum(split) == 100)
                ? Optional.of(new Targeting(groups, split,
                        Values.line(rest instanceof String ? rest : flag.defaultVariant())))
                : Optional.empty();
    }

    static long sum(Map<String, Integer> split) {
        return split.values().stream().mapToLong(Integer::longValue).sum();
    }

    /** Returns the percentage of the users outside all groups who get a variant. */
    int percentOf(String variant) {
        return split.getOrDefault(variant, split.isEmpty() && fallback.equals(variant) ? 100 : 0);
    }

    /** Keeps the order of an earlier split, since another order would move users between variants. */
    Object toLogic(Targeting earlier) {
        List<Object> branches = new ArrayList<>();
        groups.forEach(group -> branches.addAll(List.of(group.toLogic(), group.variant())));
        if (!split.isEmpty()) {
            branches.add(Map.of("fractional", Stream.concat(earlier.split.keySet().stream(), split.keySet().stream())
                    .distinct().filter(split::containsKey).map(name -> List.of(name, percentOf(name))).toList()));
        }
        if (branches.isEmpty()) {
            return Map.of();
        }
        return groups.isEmpty() ? branches.getFirst() : Map.of("if", branches);
    }
}
