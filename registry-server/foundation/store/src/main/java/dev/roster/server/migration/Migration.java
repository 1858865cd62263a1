package dev.roster.server.migration;

import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Numbers;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Merges the records of one kind with the second keys in which earlier releases kept a part of them.
 *
 * @param prefix of the records' keys
 * @param partPrefix of the second keys, which end like those of their records
 * @param format that of a converted record; its first byte therefore tells whether it is converted
 * @param conversion builds the new value from a record and its second key, if it has one
 */
record Migration(String prefix, String partPrefix, int format,
        BiFunction<KeyValue, @Nullable KeyValue, Value> conversion) {

    KeyRange keys() {
        return KeyRange.prefix(prefix);
    }

    boolean isNeededBy(KeyValue stored) {
        return new ValueReader(stored.value(), format).version() < format;
    }

    Value convert(ReadView view, KeyValue stored) {
        return conversion.apply(stored, view.find(partOf(stored)).orElse(null));
    }

    /** Returns the transaction that converts a record, unless it has been written or restored meanwhile. */
    Txn transaction(ReadView view, KeyValue stored) {
        return Txn.when(
                List.of(Compare.modifiedAt(stored.key(), stored.modified()), Numbers.unchanged(view)),
                new PutKey(stored.key(), convert(view, stored)).withoutPrevious(),
                new DeleteKeys(partOf(stored)).withoutPrevious());
    }

    private Key partOf(KeyValue stored) {
        return Key.of(partPrefix + stored.key().utf8().substring(prefix.length()));
    }
}
