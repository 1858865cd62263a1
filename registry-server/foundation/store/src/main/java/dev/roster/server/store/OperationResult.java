package dev.roster.server.store;

import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Operation.UpdateKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Result of an {@link Operation}. */
public sealed interface OperationResult permits OperationResult.KeyPut, OperationResult.KeysDeleted,
        OperationResult.KeysRead, OperationResult.KeysFound, TxnResult {
    /**
     * Result of a {@link PutKey} or an {@link UpdateKey}.
     *
     * @param previous the key before, null if it did not exist or was not asked for
     */
    record KeyPut(@Nullable KeyValue previous) implements OperationResult {}

    /**
     * Result of a {@link DeleteKeys}.
     *
     * @param previous the keys that were deleted, in key order; none if they were not asked for
     * @param count how many keys were deleted
     */
    record KeysDeleted(List<KeyValue> previous, long count) implements OperationResult {
        public KeysDeleted {
            previous = List.copyOf(previous);
        }

        /** Creates a result that lists the deleted keys. */
        public KeysDeleted(List<KeyValue> previous) {
            this(previous, previous.size());
        }
    }

    /**
     * Result of a {@link KeyQuery}.
     *
     * @param keys in the order that was asked for
     * @param more whether the limit cut the list
     * @param count how many keys the range has, whatever limit and bounds
     */
    record KeysFound(List<KeyValue> keys, boolean more, long count) implements OperationResult {
        public KeysFound {
            keys = List.copyOf(keys);
        }
    }

    /**
     * Result of a read.
     *
     * @param keys in key order
     * @param more whether the limit cut the list
     */
    record KeysRead(List<KeyValue> keys, boolean more) implements OperationResult {
        public KeysRead {
            keys = List.copyOf(keys);
        }
    }
}
