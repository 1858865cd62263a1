package dev.roster.api.secrets;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A reference in an item's current or staged version.
 *
 * @param item the item's name
 * @param reference the normalized reference, such as <code>{vault}shop/db#password</code>; of a malformed one, its store and version
 * @param store the store's name
 * @param state whether clients get the store's value
 * @param changedAt when Roster first read the present value, null if it has none
 * @param revision a client has the present value if the {@code revision} of its item is at least this
 * @param failure null if the state is current
 */
public record ReferenceStatus(String item, String reference, String store, State state, @Nullable Instant changedAt,
        long revision, @Nullable StoreFailure failure) {

    /** The states of a reference. */
    public enum State {
        /** The last poll confirmed the value. */
        CURRENT,
        /** Clients get the last value that Roster could read. */
        STALE,
        /** It was published before the store was bound, and has no value yet. Clients get its text. */
        UNRESOLVED
    }
}
