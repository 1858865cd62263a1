package dev.roster.server.config;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.HistoryPolicies.HistoryPolicy;
import dev.roster.server.config.ReleaseEntry.Action;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.OptimisticChange;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Frees space at once: deletes the versions that the history policy leaves out, and the documents of deleted items. The record of
 * a deletion stays until {@link DeletedItems} removes it. Thread-safe; blocks on the store.
 */
public final class HistoryPurges {

    /** What one transaction takes. */
    private static final int MAX_ITEMS = 100;

    private final Store store;
    private final InstantSource clock;

    public HistoryPurges(Store store, InstantSource clock) {
        this.store = store;
        this.clock = clock;
    }

    /** Versions of an item, oldest first, and the memory that they take. */
    public record Purged(ItemName item, List<Long> versions, long bytes) {}

    /** What can be purged, and whether further items have such versions. */
    public record Plan(List<Purged> items, boolean more) {}

    /** Lists what can be purged, the largest items first. */
    public Plan preview(Caller caller, NamespaceName namespace, boolean deletedItems) {
        caller.require(Role.ADMIN, AccessScope.of(namespace));
        ReadView view = Outcome.await(store.linearizableView());
        List<Purged> all = Stream.of(ConfigKeys.heads(namespace, ""), ConfigKeys.deletions(namespace, ""))
                .flatMap(range -> view.read(range, Integer.MAX_VALUE).keys().stream())
                .map(head -> ConfigKeys.readHead(head.key()))
                .map(item -> purged(view, item, expendable(view, item, Pruning.stored(view, item), deletedItems)))
                .filter(item -> !item.versions.isEmpty()).sorted(Comparator.comparingLong(Purged::bytes).reversed())
                .toList();
        return new Plan(all.stream().limit(MAX_ITEMS).toList(), all.size() > MAX_ITEMS);
    }

    /**
     * Deletes listed versions that can still be purged, in one transaction. It stops at an item's first version that is not
     * listed, because a gap would make the history name the wrong version for a time.
     *
     * @return what was deleted
     */
    public List<Purged> purge(Caller caller, NamespaceName namespace, boolean deletedItems,
            Map<ItemName, Set<Long>> listed) {
        caller.require(Role.ADMIN, AccessScope.of(namespace));
        if (listed.size() > MAX_ITEMS) {
            throw new InvalidArgumentException("items", listed.size() + " items", "at most " + MAX_ITEMS);
        }
        return OptimisticChange.byThePresent(store, view -> tryToPurge(view, namespace, deletedItems, listed))
                .orElseThrow(
                        () -> ConfigException.contended(new ItemKey(namespace, listed.keySet().iterator().next())));
    }

    private Optional<List<Purged>> tryToPurge(ReadView view, NamespaceName namespace, boolean deletedItems,
            Map<ItemName, Set<Long>> listed) {
        Key policy = ConfigKeys.historyPolicy(namespace);
        List<Compare> unchanged = new ArrayList<>(List.of(Compare.unchanged(view, policy)));
        List<Operation> operations = new ArrayList<>();
        List<Purged> purged = new ArrayList<>();
        listed.forEach((name, versions) -> {
            ItemKey item = new ItemKey(namespace, name);
            List<ReleaseEntry> stored = Pruning.stored(view, item);
            List<ReleaseEntry> chosen = expendable(view, item, stored, deletedItems).stream()
                    .takeWhile(entry -> versions.contains(entry.version())).toList();
            if (!chosen.isEmpty()) {
                unchanged.addAll(ItemState.read(view, item).unchanged());
                operations.addAll(Pruning.deletions(view, item, stored, chosen));
                purged.add(purged(view, item, chosen));
                AuditContext.note("history of " + item, "versions: " + stored.size(),
                        "versions: " + (stored.size() - chosen.size()));
            }
        });
        return purged.isEmpty() || Outcome.await(store.commit(new Txn(unchanged, operations, List.of()))).succeeded()
                ? Optional.of(purged)
                : Optional.empty();
    }

    private List<ReleaseEntry> expendable(ReadView view, ItemKey item, List<ReleaseEntry> stored,
            boolean deletedItems) {
        if (stored.isEmpty()) {
            return List.of();
        }
        List<ReleaseEntry> earlier = stored.subList(0, stored.size() - 1);
        if (deletedItems && stored.getLast().action() == Action.DELETED) {
            return earlier;
        }
        HistoryPolicy policy = HistoryPolicies.read(view, item.namespace());
        long gray = new ConfigView(view).grayVersion(item).orElse(0);
        return Pruning.expendable(earlier, stored.getLast(), policy, clock.instant()).stream()
                .filter(entry -> entry.version() != gray).toList();
    }

    private static Purged purged(ReadView view, ItemKey item, List<ReleaseEntry> entries) {
        List<Long> versions = entries.stream().map(ReleaseEntry::version).toList();
        return new Purged(item.name(), versions, versions.stream()
                .flatMap(version -> view.find(ConfigKeys.version(item, version)).stream())
                .mapToLong(KeyValue::memoryBytes).sum());
    }
}
