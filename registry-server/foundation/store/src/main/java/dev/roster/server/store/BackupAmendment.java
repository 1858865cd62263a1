package dev.roster.server.store;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.function.Supplier;

/** Keeps data that a restore must not take back, by changing the backup before it is restored. */
public interface BackupAmendment {

    /** Returns whether a key of the backup is needed for {@link #amend}. */
    boolean reads(Key key);

    /** Decides the same with the help of its lease, or of the keys before it that were needed. */
    default boolean reads(KeyValue stored, Map<Key, KeyValue> earlier) {
        return reads(stored.key());
    }

    /**
     * Returns the puts and the deletions of single keys to apply. A put may name a lease of the present state.
     *
     * @param backup the keys that any amendment reads, with the changes of the amendments before this one
     * @param taken the revision of the backup
     * @param present the state that is about to be replaced
     * @param amended the revision that the new values get, which is after both
     */
    List<Operation> amend(NavigableMap<Key, KeyValue> backup, Revision taken, ReadView present, Revision amended);

    /** Returns nothing where a key cannot be read, since damaged data may be the reason for the restore. */
    static <T> List<T> unlessDamaged(Key key, Supplier<List<T>> reading) {
        try {
            return reading.get();
        } catch (RuntimeException e) {
            System.getLogger(BackupAmendment.class.getName()).log(System.Logger.Level.WARNING,
                    key + " cannot be compared, and is restored as it is in the backup", e);
            return List.of();
        }
    }
}
