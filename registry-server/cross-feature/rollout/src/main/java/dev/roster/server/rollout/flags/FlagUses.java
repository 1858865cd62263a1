package dev.roster.server.rollout.flags;

import dev.roster.client.flags.FlagSet;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.Txn;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks when flags were last evaluated and changed. A member collects uses in memory, and writes a set's record only
 * when it is an hour behind. Thread-safe.
 */
public final class FlagUses {
    private static final Duration RESOLUTION = Duration.ofHours(1);
    private static final Logger log = LoggerFactory.getLogger(FlagUses.class);

    private final Store store;
    private final InstantSource clock;
    private final CompiledSets sets;

    /** Only flags that exist are noted, which bounds it. */
    private final Map<ItemKey, Map<String, Instant>> noted = new ConcurrentHashMap<>();

    public FlagUses(Store store, InstantSource clock, CompiledSets sets) {
        this.store = store;
        this.clock = clock;
        this.sets = sets;
    }

    /** Records that an application has evaluated flags. Unknown keys are ignored. */
    public void report(Caller caller, NamespaceName namespace, String set, @Nullable List<String> keys) {
        ItemKey item = CompiledSets.item(namespace, set);
        caller.require(Role.READER, item.place());
        if (keys == null || keys.size() > FlagSet.MAX_FLAGS) {
            throw new InvalidArgumentException("flags", keys == null ? null : keys.size() + " keys",
                    "a list of at most " + FlagSet.MAX_FLAGS + " flag keys");
        }
        keys.stream().filter(sets.get(new ConfigView(store.view()), item).flags()::containsKey)
                .forEach(key -> note(item, key));
    }

    void note(ItemKey item, String flag) {
        noted.computeIfAbsent(item, _ -> new ConcurrentHashMap<>()).put(flag, clock.instant());
    }

    SetUsage current(ReadView view, ItemKey item, ReleaseEntry version) {
        return SetUsage.read(view, item).updated(version, sets.get(new ConfigView(view), item),
                noted.getOrDefault(item, Map.of()));
    }

    /** Stores what is due, and deletes the records of deleted sets. A write that fails is repeated by the next call. */
    public void store() {
        try {
            store(store.view());
        } catch (StoreException e) {
            log.debug("The use of flags will be stored later: {}", e.getMessage());
        }
    }

    private void store(ReadView view) {
        ConfigView configs = new ConfigView(view);
        Set<Key> live = new HashSet<>();
        for (NamespaceName namespace : configs.namespaces()) {
            for (ConfigView.ItemPage.Entry set : CompiledSets.list(configs, namespace)) {
                Key key = SetUsage.key(set.item());
                live.add(key);
                if (isDue(view, set)) {
                    commit(view, key,
                            new PutKey(key, current(view, set.item(), set.current()).encode()).withoutPrevious());
                }
            }
        }
        view.read(KeyRange.prefix(SetUsage.PREFIX), Integer.MAX_VALUE).keys().stream().map(stored -> stored.key())
                .filter(key -> !live.contains(key))
                .forEach(key -> commit(view, key, new DeleteKeys(key).withoutPrevious()));
        noted.keySet().removeIf(item -> new ConfigView(store.view()).currentSince(item).isEmpty());
    }

    private boolean isDue(ReadView view, ConfigView.ItemPage.Entry set) {
        SetUsage stored = SetUsage.read(view, set.item());
        Map<String, Instant> uses = noted.get(set.item());
        if (uses != null) {
            uses.keySet().retainAll(sets.get(new ConfigView(store.view()), set.item()).flags().keySet());
        }
        return stored.version() != set.current().version() || (uses != null && uses.entrySet().stream()
                .anyMatch(use -> !stored.wasUsedAfter(use.getKey(), use.getValue().minus(RESOLUTION))));
    }

    /** Conditional, so that one member does not overwrite the uses that another has stored. */
    private void commit(ReadView view, Key key, Operation operation) {
        Compare unchanged = Compare.unchanged(view, key);
        Outcome.await(store.commit(new Txn(List.of(unchanged), List.of(operation), List.of())));
    }
}
