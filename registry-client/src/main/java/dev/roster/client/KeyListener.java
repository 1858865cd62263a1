package dev.roster.client;

import dev.roster.api.kv.KeyChange;
import dev.roster.api.kv.KeyEntry;
import java.util.List;

/**
 * Is told what a {@link KeyWatch} sees, by the watch's own thread. A listener that is slow delays only its watch; one that throws is
 * logged, and is called again with what comes next.
 */
public interface KeyListener {

    /**
     * Called with all watched keys, which replace whatever was known: at the beginning of a watch without a revision, and whenever
     * changes that were not told are no longer kept, or are too many for one event.
     */
    void onSnapshot(long revision, List<KeyEntry> keys);

    /** Called once for each later revision that changed watched keys, in order, with all that it did to them. */
    void onChange(long revision, List<KeyChange> changes);

    /** Called when the server begins to refuse the watch, for lack of a grant for example. It is asked again until the watch is closed. */
    default void onRefused(RosterRejectedException reason) {}
}
