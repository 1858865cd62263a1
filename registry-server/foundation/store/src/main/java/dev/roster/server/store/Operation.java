package dev.roster.server.store;

import dev.roster.server.store.StoreException.InvalidCommandException;
import dev.roster.server.store.StoreException.KeyNotFoundException;
import org.jspecify.annotations.Nullable;

/** A step of a {@link Txn}. */
public sealed interface Operation permits Operation.PutKey, Operation.UpdateKey, Operation.DeleteKeys,
        Operation.ReadKeys, Operation.QueryKeys, Txn {
    /**
     * Writes a key.
     *
     * @param key the key
     * @param value its new value
     * @param lease deletes the key when it ends; it must exist when the command is applied; {@link LeaseId#NONE}
     *     detaches
     * @param withPrevious whether the result includes the previous value
     */
    record PutKey(Key key, Value value, LeaseId lease, boolean withPrevious) implements Operation {

        /** Writes a key and returns the previous value. */
        public PutKey(Key key, Value value, LeaseId lease) {
            this(key, value, lease, true);
        }

        /** Writes a key without a lease and returns the previous value. */
        public PutKey(Key key, Value value) {
            this(key, value, LeaseId.NONE);
        }

        /** Returns a copy whose result omits the previous value: cheaper for large values. */
        public PutKey withoutPrevious() {
            return new PutKey(key, value, lease, false);
        }
    }

    /**
     * Writes a key that exists and keeps its value, its lease, or both; a key that does not exist before the
     * transaction is rejected with {@link KeyNotFoundException}. It is a write like any other: revision and version
     * advance.
     *
     * @param key the key
     * @param value its new value; null keeps the one that it has
     * @param lease its new lease, as in {@link PutKey}; null keeps the one that it has
     * @param withPrevious whether the result includes the previous value
     */
    record UpdateKey(Key key, @Nullable Value value, @Nullable LeaseId lease, boolean withPrevious)
            implements
                Operation {

        /** Writes a value and keeps the lease. */
        public static UpdateKey keepingLease(Key key, Value value) {
            return new UpdateKey(key, value, null, true);
        }

        /** Attaches to a lease, or to none, and keeps the value. */
        public static UpdateKey keepingValue(Key key, LeaseId lease) {
            return new UpdateKey(key, null, lease, true);
        }

        /** Returns a copy whose result omits the previous value. */
        public UpdateKey withoutPrevious() {
            return new UpdateKey(key, value, lease, false);
        }
    }

    /**
     * Deletes all keys of a range.
     *
     * @param range the range
     * @param withPrevious whether the result includes the deleted keys, not only their count
     */
    record DeleteKeys(KeyRange range, boolean withPrevious) implements Operation {

        /** Deletes a range and returns the keys that were in it. */
        public DeleteKeys(KeyRange range) {
            this(range, true);
        }

        /** Deletes one key. */
        public DeleteKeys(Key key) {
            this(KeyRange.of(key));
        }

        /** Returns a copy whose result is only a count: cheaper for large ranges. */
        public DeleteKeys withoutPrevious() {
            return new DeleteKeys(range, false);
        }
    }

    /**
     * Reads the keys of a range as they are at this point of the transaction.
     *
     * @param range the range
     * @param limit most keys wanted, 1 or more
     */
    record ReadKeys(KeyRange range, int limit) implements Operation {
        public ReadKeys {
            checkLimit(limit);
        }

        public static void checkLimit(int limit) {
            if (limit < 1) {
                throw new InvalidCommandException("limit", limit, "1 or more");
            }
        }
    }

    /**
     * Runs a query within a transaction.
     *
     * @param at the revision to read, rejected if it is in the future or compacted; null reads at this point of the
     *     transaction
     */
    record QueryKeys(KeyQuery query, @Nullable Revision at) implements Operation {

        /** Queries the keys as they are at this point of the transaction. */
        public QueryKeys(KeyQuery query) {
            this(query, null);
        }
    }
}
