package dev.roster.server.config.delivery;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemKey;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Supplier;

/** The items whose reports may have changed since they were last shared, the longest waiting first. Thread-safe. */
final class ChangedItems {
    private static final int FEW = 1000;

    private final SequencedSet<ItemKey> items = new LinkedHashSet<>();
    private int afterPruning;

    synchronized void add(Collection<ItemKey> more) {
        items.addAll(more);
    }

    synchronized Set<ItemKey> take(int limit) {
        Set<ItemKey> taken = new LinkedHashSet<>();
        while (taken.size() < limit && !items.isEmpty()) {
            taken.add(items.removeFirst());
        }
        return taken;
    }

    /** Keeps only the needed ones, each time their number has doubled. A single member never takes any. */
    synchronized void prune(Supplier<Set<ItemKey>> needed) {
        if (items.size() > 2 * afterPruning + FEW) {
            items.retainAll(needed.get());
            afterPruning = items.size();
        }
    }

    synchronized void forget(NamespaceName namespace) {
        items.removeIf(item -> item.namespace().equals(namespace));
    }
}
