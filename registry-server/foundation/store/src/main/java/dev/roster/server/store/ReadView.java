package dev.roster.server.store;

import dev.roster.server.store.OperationResult.KeysFound;
import dev.roster.server.store.OperationResult.KeysRead;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The store at one revision. Reads never wait for writers and all show the same revision. May be used by any thread; it
 * is cheap to make and needs no closing. A view outlives neither compaction nor the replica: a read then throws
 * {@link RevisionCompactedException}.
 */
public interface ReadView {

    /** Returns the revision that is shown. */
    Revision revision();

    /** Returns a key, if it exists at this revision. */
    Optional<KeyValue> find(Key key);

    /**
     * Reads the keys of a range in key order.
     *
     * @param limit most keys wanted, 1 or more
     */
    KeysRead read(KeyRange range, int limit);

    /** Reads what a query asks for. It looks at every key of the range. */
    KeysFound query(KeyQuery query);

    /**
     * Reads what a query would have found partway through the transaction that made this revision. Since a transaction
     * writes a key once, each is either as it is now or as it was one revision before.
     *
     * @param written what the transaction had put or deleted by then
     */
    KeysFound queryMidway(KeyQuery query, List<KeyRange> written);

    /** Tells whether all of these conditions hold. */
    boolean holds(List<Compare> compares);

    /** Visits a range in key order while the visitor returns true. If it throws, keys may have been missed. */
    void scan(KeyRange range, Predicate<KeyValue> visitor);

    /** Counts the keys that a read of a range must scan, including deleted ones in the history, up to a limit. */
    int span(KeyRange range, int most);

    /** Reports the changes of a range after an earlier revision and up to this one, the oldest first. */
    void changes(KeyRange range, Revision after, ChangeSink sink);

    /**
     * Reports the retained changes of a key up to this revision, newest first.
     *
     * @return the oldest retained revision. The write that was current then is reported too, without its previous value
     */
    Revision history(Key key, ChangeSink sink);

    /** Counts the keys of a range. */
    long count(KeyRange range);

    /**
     * Returns whether a range is unchanged since an earlier revision. Scans the keys or the changes, whichever
     * are fewer.
     *
     * @param since not after the revision of this view
     * @return false also if there are too many of both to determine it
     */
    boolean isUnchanged(KeyRange range, Revision since);
}
