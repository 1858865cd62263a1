package dev.roster.server.config;

import dev.roster.server.config.HistoryPolicies.HistoryPolicy;
import dev.roster.server.config.ReleaseEntry.Action;
import dev.roster.server.store.Numbers;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.ReadView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Applies the history policy when an item gets its next version. Whatever the policy says, it keeps the way back: the current
 * version, and the one that was current before it.
 */
final class Pruning {

    private Pruning() {}

    /** Returns the operations that delete old versions, given the one that is being added. */
    static List<Operation> operations(ReadView view, ItemState state, ReleaseEntry next) {
        long floor = Numbers.floor(view);
        HistoryPolicy policy = HistoryPolicies.read(view, state.item().namespace());
        boolean regular = policy.maxAge() == null && state.staged() == null && state.deleted() == null
                && next.action() != Action.STAGED
                && (floor == 0 || next.version() > floor + 2 * HistoryPolicy.MAX_VERSIONS);
        return regular
                ? upTo(view, state.item(), next.version() - policy.maxVersions())
                : selected(view, state.item(), next, policy);
    }

    /** Searches backwards: a range from version 1 would scan all pruned versions that are still in the store's history. */
    private static List<Operation> upTo(ReadView view, ItemKey item, long last) {
        long first = last + 1;
        while (first > 1 && view.find(ConfigKeys.version(item, first - 1)).isPresent()) {
            first--;
        }
        return first > last ? List.of() : deletion(view, item, first, last);
    }

    private static List<Operation> selected(ReadView view, ItemKey item, ReleaseEntry next, HistoryPolicy policy) {
        List<ReleaseEntry> stored = stored(view, item);
        return deletions(view, item, stored, expendable(stored, next, policy, next.publishedAt()));
    }

    /** Returns all versions of an item, oldest first. */
    static List<ReleaseEntry> stored(ReadView view, ItemKey item) {
        return view.read(ConfigKeys.versions(item), Integer.MAX_VALUE).keys().stream().map(ReleaseRecord::readEntry)
                .toList();
    }

    /** Returns the versions before the newest one that a policy leaves out at a time, oldest first. */
    static List<ReleaseEntry> expendable(List<ReleaseEntry> earlier, ReleaseEntry newest, HistoryPolicy policy,
            Instant now) {
        int end = Math.max(0, earlier.size() + 1 - policy.maxVersions());
        Duration maxAge = policy.maxAge();
        while (maxAge != null && end < earlier.size() - 1
                && earlier.get(end).publishedAt().isBefore(now.minus(maxAge))) {
            end++;
        }
        long spared = oldestSpared(earlier, newest);
        return earlier.subList(0, end).stream()
                .filter(entry -> entry.version() < spared || entry.action() == Action.STAGED).toList();
    }

    /** Returns the operations that delete some of the stored versions, with one range for each run of neighbours. */
    static List<Operation> deletions(ReadView view, ItemKey item, List<ReleaseEntry> stored, List<ReleaseEntry> some) {
        Set<ReleaseEntry> deleted = Set.copyOf(some);
        List<Operation> operations = new ArrayList<>();
        int first = 0;
        for (int i = 0; i <= stored.size(); i++) {
            if (i == stored.size() || !deleted.contains(stored.get(i))) {
                if (first < i) {
                    operations.addAll(deletion(view, item, stored.get(first).version(), stored.get(i - 1).version()));
                }
                first = i + 1;
            }
        }
        return operations;
    }

    /** A staged version replaces nothing, so the current one and its predecessor both stay. */
    private static long oldestSpared(List<ReleaseEntry> stored, ReleaseEntry next) {
        return stored.reversed().stream()
                .filter(entry -> entry.action() != Action.STAGED && entry.action() != Action.DELETED)
                .limit(next.action() == Action.STAGED ? 2 : 1).mapToLong(ReleaseEntry::version).min()
                .orElse(Long.MAX_VALUE);
    }

    private static List<Operation> deletion(ReadView view, ItemKey item, long first, long last) {
        List<Operation> operations = new ArrayList<>(Emergencies.forget(view, item, first, last));
        operations.addFirst(new DeleteKeys(ConfigKeys.versions(item, first, last)).withoutPrevious());
        return operations;
    }
}
