package dev.roster.server.store;

import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;

/** Keeps data that a restore must not take back, by writing values into the backup before it is restored. */
public interface BackupAmendment {

    /** Returns whether a key of the backup is needed for {@link #amend}. */
    boolean reads(Key key);

    /**
     * Returns the values to replace or add.
     *
     * @param taken the revision of the backup
     * @param present the state that is about to be replaced
     * @param amended the revision that the new values get, which is after both
     */
    Map<Key, Value> amend(NavigableMap<Key, KeyValue> backup, Revision taken, ReadView present, Revision amended);

    /** Returns the keys of the backup to leave out. */
    default Set<Key> removals(NavigableMap<Key, KeyValue> backup, ReadView present) {
        return Set.of();
    }
}
