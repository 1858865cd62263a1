package dev.roster.server.kv;

import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.RevisionAheadException;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The revision to which a client has compacted a tree. The history itself is shared by all features and is kept until
 * the store's own limits drop it.
 *
 * @param revision the oldest readable revision; -1 if the tree was never compacted
 * @param unchanged a guard that the mark is unchanged
 */
record CompactionMark(long revision, Compare unchanged) {

    private static final String NAME = "compacted";
    private static final int VERSION = 1;

    static CompactionMark of(ReadView view, Tree tree) {
        Key key = tree.own(NAME);
        return view.find(key).map(CompactionMark::read).orElseGet(() -> new CompactionMark(-1, Compare.absent(key)));
    }

    private static CompactionMark read(KeyValue stored) {
        ValueReader reader = new ValueReader(stored.value(), VERSION);
        long revision = reader.number("revision");
        reader.end();
        return new CompactionMark(revision, Compare.modifiedAt(stored.key(), stored.modified()));
    }

    /**
     * Returns the view in which a tree is read.
     *
     * @param at null for the current revision
     * @throws RevisionAheadException if it is in the future
     * @throws RevisionCompactedException if it is before the mark, or no longer kept
     */
    static ReadView viewAt(Store store, ReadView present, Tree tree, @Nullable Revision at) {
        if (at == null) {
            return present;
        }
        if (at.isAfter(present.revision())) {
            throw new RevisionAheadException(present.revision());
        }
        of(present, tree).check(at.value());
        return store.viewAt(at);
    }

    /** Rejects a revision before the mark. */
    void check(long wanted) {
        if (wanted < revision) {
            throw new RevisionCompactedException(new Revision(revision));
        }
    }

    /** Returns a compare-and-set transaction that advances the mark. */
    Txn moveTo(Revision later) {
        check(later.value() - 1);
        return Txn.when(List.of(unchanged),
                new PutKey(unchanged.range().from(), new ValueWriter(VERSION).number(later.value()).toValue())
                        .withoutPrevious());
    }
}
