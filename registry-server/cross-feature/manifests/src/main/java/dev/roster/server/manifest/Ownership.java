package dev.roster.server.manifest;

import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.List;
import java.util.Optional;

/**
 * Remembers which set created an object.
 *
 * <p>A record holds the revision at which the object's key was created, so an object that is deleted and created again
 * by hand has no owner. It is written after the object: a failure in between leaves an object that is never pruned.
 */
record Ownership(Store store) {

    private static final String PREFIX = "manifest-owners/";
    private static final int VERSION = 1;

    /** Returns the set that owns an object. */
    static Optional<String> of(ReadView view, ObjectId id) {
        return view.find(key(id)).flatMap(entry -> owner(view, entry));
    }

    private static Optional<String> owner(ReadView view, KeyValue entry) {
        ValueReader reader = new ValueReader(entry.value(), VERSION);
        String set = reader.text("set");
        long created = reader.number("created");
        reader.end();
        return view.find(Key.of(entry.key().utf8().substring(PREFIX.length())))
                .filter(object -> object.created().value() == created).map(_ -> set);
    }

    void claim(ObjectId id, String set) {
        store.view().find(id.key()).ifPresent(object -> Outcome.await(store.commit(Txn.of(
                new PutKey(key(id), new ValueWriter(VERSION).text(set).number(object.created().value()).toValue())))));
    }

    void release(ObjectId id) {
        Outcome.await(store.commit(Txn.of(new DeleteKeys(key(id)))));
    }

    /** Drops the records of objects that were deleted in another way. */
    void dropStale() {
        ReadView view = store.view();
        view.read(KeyRange.prefix(PREFIX), Integer.MAX_VALUE).keys().stream()
                .filter(entry -> owner(view, entry).isEmpty()).toList()
                .forEach(entry -> Outcome.await(store.commit(
                        Txn.when(List.of(Compare.modifiedAt(entry.key(), entry.modified())),
                                new DeleteKeys(entry.key())))));
    }

    private static Key key(ObjectId id) {
        return Key.of(PREFIX + id.key().utf8());
    }
}
