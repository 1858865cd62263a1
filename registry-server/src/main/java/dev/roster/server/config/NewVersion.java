package dev.roster.server.config;

import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import java.util.Optional;

/**
 * A version that a change of the store has made, be it for everybody or the begin of a gray release. Its content is not read.
 *
 * @param item of which item
 * @param entry which version
 */
public record NewVersion(ItemKey item, ReleaseEntry entry) {
    private static final KeyRange ALL = ConfigKeys.versions();

    /** Returns what to follow to learn of all of them. */
    public static KeyRange range() {
        return ALL;
    }

    /** Returns the version that a change has made; empty for other keys, and for a version that is dropped or encrypted anew. */
    public static Optional<NewVersion> decode(KeyEvent event) {
        KeyValue current = event.current();
        return current == null || event.previous() != null || !ALL.contains(event.key())
                ? Optional.empty()
                : Optional.of(new NewVersion(ConfigKeys.readVersion(event.key()), ReleaseRecord.readEntry(current)));
    }
}
