package dev.roster.server.config;

import dev.roster.server.store.Key;
import dev.roster.server.store.Operation;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.ValueWriter;
import java.util.List;
import java.util.stream.Stream;

/**
 * Marks an item's last repair, because an undo that merges and a kill switch are stored as plain publications. Only a
 * namespace with automatic undo needs that. The key is {@code config/repairs/<namespace>/<item>}, and it is written in
 * the repair's transaction.
 */
public final class RepairMark {
    private static final int FORMAT = 1;

    private RepairMark() {}

    /** Returns whether a version is known not to be a repair. That is unknown for one that is older than the policy. */
    public static boolean isOrdinary(ReadView view, ItemKey item, ReleaseEntry version) {
        return view.find(RolloutPolicy.key(item.namespace()))
                .filter(policy -> policy.modified().value() < version.revision())
                .isPresent()
                && view.find(key(item)).filter(mark -> mark.modified().value() == version.revision()).isEmpty();
    }

    static Stream<Operation> of(ReadView view, List<ItemChange> changes) {
        return changes.stream()
                .filter(change -> change instanceof ItemChange.Repair
                        && RolloutPolicy.of(view, change.item().namespace()).automaticUndo())
                .map(change -> new Operation.PutKey(key(change.item()), new ValueWriter(FORMAT).toValue()));
    }

    private static Key key(ItemKey item) {
        return Key.of("config/repairs/" + item);
    }
}
