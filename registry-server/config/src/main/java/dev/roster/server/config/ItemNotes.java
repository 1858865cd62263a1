package dev.roster.server.config;

import dev.roster.server.config.ConfigException.VersionMismatchException;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.List;
import java.util.TreeMap;

/**
 * Stores item details: labels, owner and description. They belong to the name and survive the item's deletion.
 * Thread-safe; writes block on the store.
 */
public final class ItemNotes {
    private static final int VERSION = 1;

    private final Store store;

    public ItemNotes(Store store) {
        this.store = store;
    }

    /** Returns an item's details from the local replica. */
    public ItemDetails get(Caller caller, ItemKey item) {
        caller.require(Role.READER, item.place());
        return read(store.view(), item);
    }

    /**
     * Sets an item's details.
     *
     * @param expectedNumber number of the details that the caller has seen, 0 for none
     * @param details the new details; their number is ignored
     * @throws VersionMismatchException if the current details have another number
     */
    public ItemDetails set(Caller caller, ItemKey item, long expectedNumber, ItemDetails details) {
        caller.require(Role.EDITOR, item.place());
        Key key = ConfigKeys.details(item);
        ReadView view = Outcome.await(store.linearizableView());
        long number = read(view, item).number();
        ItemDetails next = numbered(details, expectedNumber + 1);
        Compare unchanged = unchanged(view, item);
        if (number != expectedNumber || !Outcome
                .await(store.commit(Txn.when(List.of(unchanged), new PutKey(key, write(next))))).succeeded()) {
            throw new VersionMismatchException(item, read(store.view(), item).number());
        }
        return next;
    }

    /** Returns an item's details at a revision. */
    public static ItemDetails read(ReadView view, ItemKey item) {
        return view.find(ConfigKeys.details(item)).map(ItemNotes::read).orElse(ItemDetails.NONE);
    }

    /** Returns the operation that sets an item's details, for use in change plans. */
    public static Operation put(ReadView view, ItemKey item, ItemDetails details) {
        ItemDetails next = numbered(details, read(view, item).number() + 1);
        return new PutKey(ConfigKeys.details(item), write(next)).withoutPrevious();
    }

    /** Returns the compare that holds while an item's details are unchanged. */
    public static Compare unchanged(ReadView view, ItemKey item) {
        Key key = ConfigKeys.details(item);
        return view.find(key).map(found -> Compare.modifiedAt(key, found.modified()))
                .orElseGet(() -> Compare.absent(key));
    }

    private static ItemDetails numbered(ItemDetails details, long number) {
        return new ItemDetails(details.labels(), details.owner(), details.description(), number);
    }

    private static Value write(ItemDetails details) {
        return new ValueWriter(VERSION).textMap(details.labels()).optionalText(details.owner())
                .optionalText(details.description()).number(details.number()).toValue();
    }

    private static ItemDetails read(KeyValue stored) {
        ValueReader reader = new ValueReader(stored.value(), VERSION);
        ItemDetails details = new ItemDetails(new TreeMap<>(reader.textMap("labels")), reader.optionalText("owner"),
                reader.optionalText("description"), reader.number("number"));
        reader.end();
        return details;
    }
}
