package dev.roster.client;

import dev.roster.api.kv.KeyChange;
import dev.roster.api.kv.KeyEntry;
import java.util.List;

/**
 * Receives the events of a {@link KeyWatch}, on the watch's own thread. A slow listener delays only its watch. If it
 * throws, the exception is logged and it still gets the next event.
 */
public interface KeyListener {

    /**
     * Called with all watched keys, which replace whatever was known: at the beginning of a watch without a revision,
     * and whenever undelivered changes are no longer retained, or are too many for one event.
     */
    void onSnapshot(long revision, List<KeyEntry> keys);

    /** Called once for each later revision that changed watched keys, in order, with all its changes to them. */
    void onChange(long revision, List<KeyChange> changes);

    /**
     * Called when the server begins to reject the watch, for lack of a grant for example. The watch is retried until it
     * is closed.
     */
    default void onRefused(RosterRejectedException reason) {}
}
