package dev.roster.server.kv;

import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import org.jspecify.annotations.Nullable;

/** Counts keys and leases of a tree. Thread-safe. */
final class TreeCounts {

    private final Tree tree;
    private final KeyRange markers;

    /** The revision up to which the whole tree is counted; null if it is not. */
    private @Nullable Revision counted;
    private long keys;
    private long bytes;
    private long leased;
    private long leases;

    TreeCounts(Tree tree) {
        this.tree = tree;
        this.markers = LeaseMarker.all(tree);
    }

    /** Adds what is in a range of the store. */
    synchronized void count(ReadView view, KeyRange range) {
        view.scan(range, key -> {
            add(key, 1);
            return true;
        });
    }

    /** Updates the counts: incrementally if the history reaches back far enough, otherwise by a full scan. */
    synchronized void catchUp(Store store) {
        ReadView view = store.view();
        Revision since = counted;
        counted = null;
        if (since == null || !follow(view, since)) {
            keys = 0;
            bytes = 0;
            leased = 0;
            leases = 0;
            count(view, markers);
            count(view, tree.range());
        }
        counted = view.revision();
    }

    private boolean follow(ReadView view, Revision since) {
        try {
            // The keys come after the markers in the store.
            view.changes(markers.extendedTo(tree.range().to()), since, (_, events) -> {
                for (KeyEvent event : events) {
                    add(event.previous(), -1);
                    add(event.current(), 1);
                }
                return true;
            });
            return true;
        } catch (RevisionCompactedException e) {
            return false;
        }
    }

    private void add(@Nullable KeyValue key, int sign) {
        if (key != null && tree.contains(key.key())) {
            keys += sign;
            bytes += sign * tree.bytesOf(key);
            leased += key.lease().isNone() ? 0 : sign;
        } else if (key != null && markers.contains(key.key())) {
            leases += sign;
        }
    }

    synchronized KeyBrowser.TreeSize size() {
        return new KeyBrowser.TreeSize(tree.kind(), keys, bytes, leased);
    }

    synchronized long leases() {
        return leases;
    }
}
