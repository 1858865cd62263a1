package dev.roster.server.config.git;

import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemChange;
import dev.roster.server.config.ItemChange.Publish;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.ReleaseEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Some items of a commit, for a store that has no room for all. The files of the others are held back.
 *
 * @param reverts whether all return to a recent version. That handles an incident, so it has a reserve of its own
 */
record Portion(Set<ItemName> held, boolean reverts) {
    static final Portion ALL = new Portion(Set.of(), false);

    private static final int RECENT_VERSIONS = 10;

    /** Bounds the work of one fetch. The next one goes on with the rest. */
    private static final int MAX_TRIED = 64;

    /** Returns the portions to try, in order: the reverts, then ever fewer of the smallest items that have room alone. */
    static List<Portion> of(ConfigView items, List<ItemChange> changes, Predicate<Publish> hasRoom) {
        List<Publish> all = changes.stream().filter(Publish.class::isInstance).map(Publish.class::cast)
                .sorted(Comparator.comparingInt(one -> one.publication().content().length())).toList();
        List<Portion> portions = new ArrayList<>();
        List<Publish> reverts = all.stream().filter(one -> isRevert(items, one)).toList();
        for (int size = reverts.size(); size > 0; size /= 2) {
            portions.add(new Portion(others(all, reverts.subList(0, size)), true));
        }
        List<Publish> fitting = all.stream().limit(MAX_TRIED).filter(hasRoom).toList();
        for (int size = fitting.size(); size > 0; size /= 2) {
            portions.add(new Portion(others(all, fitting.subList(0, size)), false));
        }
        // Deletions alone.
        portions.add(new Portion(others(all, List.of()), false));
        return portions;
    }

    private static Set<ItemName> others(List<Publish> all, List<Publish> taken) {
        Set<ItemName> names = all.stream().map(one -> one.item().name()).collect(Collectors.toCollection(HashSet::new));
        taken.forEach(one -> names.remove(one.item().name()));
        return names;
    }

    private static boolean isRevert(ConfigView items, Publish change) {
        long last = items.findLast(change.item()).map(ReleaseEntry::version).orElse(0L);
        return LongStream.rangeClosed(Math.max(1, last - RECENT_VERSIONS), last).anyMatch(version -> items
                .findVersion(change.item(), version).filter(one -> one.content().equals(change.publication().content()))
                .isPresent());
    }
}
