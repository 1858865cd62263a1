package dev.roster.server.kv;

import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Operation.UpdateKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.StoreException.KeyNotFoundException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueWriter;
import java.util.List;

/**
 * The key that marks a lease as belonging to a tree. It is attached to the lease and expires with it. Leases of
 * instances, sessions and other trees have no marker here, so clients that choose lease ids cannot touch them.
 */
final class LeaseMarker {

    private static final String NAME = "lease/";
    private static final Value FORM = new ValueWriter(1).toValue();

    private LeaseMarker() {}

    static Key key(Tree tree, LeaseId id) {
        return tree.own(NAME + id);
    }

    static KeyRange all(Tree tree) {
        return KeyRange.prefix(tree.own(NAME));
    }

    static PutKey put(Tree tree, LeaseId id) {
        return new PutKey(key(tree, id), FORM, id, false);
    }

    static boolean exists(ReadView view, Tree tree, LeaseId id) {
        return view.find(key(tree, id)).isPresent();
    }

    /**
     * Returns an operation that does nothing if the marker exists. Otherwise it updates the missing key, so that the
     * store rejects the whole transaction with {@link KeyNotFoundException}.
     */
    static Txn guard(Tree tree, LeaseId id) {
        Key key = key(tree, id);
        return new Txn(List.of(Compare.exists(key)), List.of(), List.of(new UpdateKey(key, null, null, false)));
    }

    /** Returns the lease of a marker. */
    static LeaseId leaseOf(Tree tree, Key marker) {
        return new LeaseId(Long.parseUnsignedLong(marker.slice(tree.own(NAME).size(), marker.size()).utf8(), 16));
    }
}
