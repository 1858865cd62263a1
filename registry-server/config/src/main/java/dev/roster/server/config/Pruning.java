package dev.roster.server.config;

import dev.roster.server.config.HistoryPolicies.HistoryPolicy;
import dev.roster.server.config.ReleaseEntry.Action;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.RestoreMark;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Applies the history policy when an item gets its next version. Whatever the policy says, it keeps the way back: the current
 * version, and the one that was current before it.
 */
final class Pruning {

    private Pruning() {}

    /** Returns the operations that delete old versions, given the one that is being added. */
    static List<Operation> operations(ReadView view, ItemState state, ReleaseEntry next, RestoreMark restore) {
        HistoryPolicy policy = HistoryPolicies.read(view, state.item().namespace());
        boolean regular = policy.maxAge() == null && state.staged() == null && state.deleted() == null
                && next.action() != Action.STAGED
                && (restore.versionFloor() == 0
                        || next.version() > restore.versionFloor() + 2 * HistoryPolicy.MAX_VERSIONS);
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
        List<ReleaseEntry> stored = view.read(ConfigKeys.versions(item), Integer.MAX_VALUE).keys().stream()
                .map(ReleaseRecord::readEntry).toList();
        int end = Math.max(0, stored.size() + 1 - policy.maxVersions());
        Duration maxAge = policy.maxAge();
        while (maxAge != null && end < stored.size() - 1
                && stored.get(end).publishedAt().isBefore(next.publishedAt().minus(maxAge))) {
            end++;
        }
        long spared = oldestSpared(stored, next);
        List<Operation> operations = new ArrayList<>();
        int first = 0;
        for (int i = 0; i <= end; i++) {
            if (i == end || (stored.get(i).version() >= spared && stored.get(i).action() != Action.STAGED)) {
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
