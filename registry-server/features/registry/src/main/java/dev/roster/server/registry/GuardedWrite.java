package dev.roster.server.registry;

import dev.roster.server.registry.RegistryException.InstanceNotFoundException;
import dev.roster.server.registry.RegistryException.RegistrationContendedException;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.ReadKeys;
import dev.roster.server.store.OperationResult;
import dev.roster.server.store.OperationResult.KeysRead;
import dev.roster.server.store.OptimisticChange;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Compare-and-set on a key: writes if the key is unchanged, and otherwise returns its current state. */
final class GuardedWrite {

    private GuardedWrite() {}

    /** The previous state of an instance and the revision of the change, which is null if nothing changed. */
    record Changed(KeyValue before, @Nullable Revision revision) {}

    /**
     * Changes an existing instance, retrying with the current state after a conflict.
     *
     * @param change returns the operation, null for none; may throw
     * @throws InstanceNotFoundException if it is not registered
     * @throws RegistrationContendedException if every attempt lost to a concurrent change
     */
    static Changed change(Store store, InstanceKey instance, Function<KeyValue, @Nullable Operation> change) {
        return write(store, instance, RegistryKeys.of(instance), change, (txn, _) -> Outcome.await(store.commit(txn)));
    }

    /** Deletes one of an instance's keys in the same way, and releases its lease. */
    static Changed remove(Store store, InstanceKey instance, Key key, Function<KeyValue, @Nullable Operation> removal) {
        return write(store, instance, key, removal, (txn, seen) -> InstanceLeases.commitRemoval(store, txn, seen));
    }

    private static Changed write(Store store, InstanceKey instance, Key key,
            Function<KeyValue, @Nullable Operation> change,
            BiFunction<Txn, KeyValue, TxnResult> commit) {
        @Nullable
        KeyValue seen = store.view().find(key).orElse(null);
        if (seen == null) {
            seen = Outcome.await(store.linearizableView()).find(key).orElse(null);
        }
        for (int attempt = 0; attempt < OptimisticChange.MAX_ATTEMPTS; attempt++) {
            if (seen == null) {
                throw new InstanceNotFoundException(instance);
            }
            Operation operation = change.apply(seen);
            if (operation == null) {
                return new Changed(seen, null);
            }
            TxnResult result = commit.apply(ifUnchanged(key, seen, operation), seen);
            if (result.succeeded()) {
                return new Changed(seen, result.revision());
            }
            seen = present(result);
        }
        throw new RegistrationContendedException(instance);
    }

    /** Applies the operation if the key is unchanged, and otherwise reads the key. */
    static Txn ifUnchanged(Key key, @Nullable KeyValue seen, Operation change) {
        return new Txn(List.of(Compare.unchanged(key, seen)), List.of(change), List.of(read(key)));
    }

    /** Applies the operations if both keys are unchanged, and otherwise reads both. */
    static Txn ifUnchanged(Key key, @Nullable KeyValue seen, Key other, @Nullable KeyValue otherSeen,
            Operation... changes) {
        return new Txn(List.of(Compare.unchanged(key, seen), Compare.unchanged(other, otherSeen)), List.of(changes),
                List.of(read(key), read(other)));
    }

    static Operation read(Key key) {
        return new ReadKeys(KeyRange.of(key), 1);
    }

    /** Returns the key that {@link #ifUnchanged} has read, null if it does not exist. */
    static @Nullable KeyValue present(TxnResult result) {
        return present(result, 0);
    }

    /** Returns one of the keys that {@link #ifUnchanged} has read, null if it does not exist. */
    static @Nullable KeyValue present(TxnResult result, int index) {
        OperationResult read = result.results().get(index);
        return read instanceof KeysRead(List<KeyValue> keys, boolean _) && !keys.isEmpty() ? keys.getFirst() : null;
    }
}
