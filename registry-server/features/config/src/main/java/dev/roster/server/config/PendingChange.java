package dev.roster.server.config;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A change that the {@link DefaultPlan} has staged, and that is not in effect for all clients. It outlasts a rollback,
 * because a Git repository still has the change then. The key is {@code config/pending/<namespace>/<item>}.
 *
 * @param group the same for the items that were changed together
 * @param version the staged version
 * @param deletes whether its promotion deletes the item
 */
public record PendingChange(ItemKey item, String group, long version, boolean deletes) {
    private static final String PREFIX = "config/pending/";
    private static final int FORMAT = 1;

    public static Optional<PendingChange> find(ReadView view, ItemKey item) {
        return view.find(key(item)).map(PendingChange::read);
    }

    public static List<PendingChange> all(ReadView view, NamespaceName namespace) {
        return view.read(keys(namespace), Integer.MAX_VALUE).keys().stream().map(PendingChange::read).toList();
    }

    public static KeyRange keys(NamespaceName namespace) {
        return KeyRange.prefix(PREFIX + namespace + '/');
    }

    /** Returns false once its gray release was rolled back or aborted. */
    public boolean isRollingOut(ReadView view) {
        return new ConfigView(view).grayVersion(item).equals(OptionalLong.of(version));
    }

    static Key key(ItemKey item) {
        return Key.of(PREFIX + item);
    }

    Operation store() {
        return new Operation.PutKey(key(item),
                new ValueWriter(FORMAT).text(group).number(version).flag(deletes).toValue());
    }

    private static PendingChange read(KeyValue stored) {
        ValueReader reader = new ValueReader(stored.value(), FORMAT);
        PendingChange change = new PendingChange(ConfigKeys.read(stored.key().utf8().substring(PREFIX.length())),
                reader.text("group"), reader.number("version"), reader.flag("deletes"));
        reader.end();
        return change;
    }
}
