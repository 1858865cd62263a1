package dev.roster.server.config;

import dev.roster.server.config.check.KilledFlags;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The rule that undo, promotion and on-call enable no flag that was disabled, unless the request says so. */
public final class DisabledFlags {

    private final ConfigView view;
    private final ItemKey item;
    private final KilledFlags flags;

    public DisabledFlags(ConfigView view, ItemKey item) {
        this.view = view;
        this.item = item;
        this.flags = KilledFlags.of(item.name().value());
    }

    /**
     * Returns the flags that were last disabled, and that a text would enable, by name. That includes a disabled flag that it
     * removes, if the shared set has it enabled.
     *
     * @param next empty for a deletion
     */
    public List<String> enabledBy(String next) {
        ItemKey shared = flags.sharedItem().map(name -> new ItemKey(item.namespace(), new ItemName(name))).orElse(null);
        if (shared == null) {
            return List.of();
        }
        Map<String, Boolean> now = currentStates(item);
        Map<String, Boolean> then = flags.states(next);
        List<String> enabled = then.keySet().stream().filter(flag -> then.getOrDefault(flag, false)).toList();
        Map<String, Boolean> before = lastStates(item, enabled);
        Stream<String> uncovered = Stream.empty();
        if (!shared.equals(item)) {
            currentStates(shared).forEach((flag, on) -> {
                if (!on && !now.containsKey(flag)) {
                    before.put(flag, false);
                }
            });
            List<String> removed = now.keySet().stream()
                    .filter(flag -> !now.getOrDefault(flag, true) && !then.containsKey(flag)).toList();
            Map<String, Boolean> fallback = lastStates(shared, removed);
            uncovered = removed.stream().filter(flag -> fallback.getOrDefault(flag, false));
        }
        return Stream.concat(enabled.stream().filter(flag -> !before.getOrDefault(flag, true)), uncovered).sorted()
                .toList();
    }

    private Map<String, Boolean> currentStates(ItemKey set) {
        return view.findRelease(set).map(current -> flags.states(current.content())).orElse(Map.of());
    }

    /** Returns whether flags were enabled in the last version of a set that had them. */
    private Map<String, Boolean> lastStates(ItemKey set, List<String> wanted) {
        Map<String, Boolean> found = new HashMap<>();
        Iterator<String> older = new ItemHistory(view, set).releases().map(Release::content).iterator();
        while (found.size() < wanted.size() && older.hasNext()) {
            Map<String, Boolean> all = flags.states(older.next());
            wanted.stream().filter(all::containsKey)
                    .forEach(flag -> found.putIfAbsent(flag, all.getOrDefault(flag, true)));
        }
        return found;
    }
}
