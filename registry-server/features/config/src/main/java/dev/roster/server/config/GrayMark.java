package dev.roster.server.config;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;

/**
 * The key that marks an item's running gray release, {@code config/gray/<namespace>/<item>}. While it exists the item
 * accepts no other change. Its value belongs to {@code config.gray}.
 */
public final class GrayMark {
    private static final String GRAY = "config/gray/";

    private GrayMark() {}

    /** Returns the key of an item. */
    public static Key of(ItemKey item) {
        return Key.of(GRAY + item);
    }

    /** Returns the range of the keys of all items. */
    public static KeyRange all() {
        return KeyRange.prefix(GRAY);
    }

    /** Returns the range of the keys of all items of a namespace. */
    public static KeyRange all(NamespaceName namespace) {
        return KeyRange.prefix(GRAY + namespace + '/');
    }

    /** Returns the item that a key of {@link #all()} is of. */
    public static ItemKey item(Key key) {
        return ConfigKeys.read(key.utf8().substring(GRAY.length()));
    }
}
