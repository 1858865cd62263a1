package dev.roster.server.rollout.flags;

import dev.roster.client.flags.Flag;
import dev.roster.client.flags.FlagResult;
import dev.roster.client.flags.StepBudget;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemKey;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Store;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Evaluates flags for remote callers, on the local replica. A gray release's version is not served. Thread-safe. */
public final class FlagEvaluator {

    /** Limit (Feature flags): Sets in one OFREP URL. */
    private static final int MAX_SETS = 8;

    private final Store store;
    private final InstantSource clock;
    private final CompiledSets sets;
    private final FlagUses uses;

    public FlagEvaluator(Store store, InstantSource clock, CompiledSets sets, FlagUses uses) {
        this.store = store;
        this.clock = clock;
        this.sets = sets;
        this.uses = uses;
    }

    /** A flag with its result. */
    public record Evaluated(Flag flag, FlagResult result) {}

    /**
     * Returns results by key.
     *
     * @param names of sets; later ones take precedence, and a missing one has no flags
     * @param key null for all flags, each of which then counts as used
     */
    public List<Evaluated> evaluate(Caller caller, NamespaceName namespace, List<String> names, @Nullable String key,
            Map<String, @Nullable Object> context) {
        InvalidArgumentException.checkRange("sets", names.size(), 1, MAX_SETS);
        List<ItemKey> items = names.stream().map(name -> CompiledSets.item(namespace, name)).toList();
        items.forEach(item -> caller.require(Role.READER, item.place()));
        ConfigView view = new ConfigView(store.view());
        StepBudget budget = new StepBudget();
        Map<String, Evaluated> results = new TreeMap<>();
        for (ItemKey item : items.reversed()) {
            Map<String, Flag> flags = sets.get(view, item).flags();
            for (String wanted : key == null ? flags.keySet() : Set.of(key)) {
                Flag flag = flags.get(wanted);
                if (flag != null && !results.containsKey(wanted)) {
                    results.put(wanted, new Evaluated(flag, flag.evaluate(context::get, clock, budget)));
                    uses.note(item, wanted);
                }
            }
        }
        return List.copyOf(results.values());
    }
}
