package dev.roster.server.config.gray;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import java.util.HexFormat;

/** The store keys of ended gray releases; see the package documentation. */
final class GrayKeys {
    private static final String ENDED = "config/gray-ended/";

    private GrayKeys() {}

    static Key ended(ItemKey item, long version) {
        return Key.of(ENDED + item + '/' + HexFormat.of().toHexDigits(version));
    }

    static ItemKey item(Key ended) {
        String[] parts = ended.utf8().substring(ENDED.length()).split("/", -1);
        return new ItemKey(new NamespaceName(parts[0]), new ItemName(parts[1]));
    }

    static KeyRange allEnded() {
        return KeyRange.prefix(ENDED);
    }

    static KeyRange allEnded(NamespaceName namespace) {
        return KeyRange.prefix(ENDED + namespace + '/');
    }

    static KeyRange allEnded(ItemKey item) {
        return KeyRange.prefix(ENDED + item + '/');
    }
}
