package dev.roster.server.config;

import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import java.util.Optional;

/**
 * A version created by a store change, including one staged by a gray release. Its content is not read.
 *
 * @param item of which item
 * @param entry which version
 */
public record NewVersion(ItemKey item, ReleaseEntry entry) {
    private static final KeyRange ALL = ConfigKeys.versions();

    /** Returns the range to watch for all new versions. */
    public static KeyRange range() {
        return ALL;
    }

    /** Returns the version that an event created; empty for other keys and for pruned or re-encrypted versions. */
    public static Optional<NewVersion> decode(KeyEvent event) {
        KeyValue current = event.current();
        return current == null || event.previous() != null || !ALL.contains(event.key())
                ? Optional.empty()
                : Optional.of(new NewVersion(ConfigKeys.readVersion(event.key()), ReleaseRecord.readEntry(current)));
    }
}
