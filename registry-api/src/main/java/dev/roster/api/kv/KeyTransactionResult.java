package dev.roster.api.kv;

import java.util.List;

/**
 * The result of a transaction.
 *
 * @param revision the revision of its changes; if it made none, the one that it saw
 * @param succeeded whether all conditions held
 * @param results one for each operation that was executed, in order
 */
public record KeyTransactionResult(long revision, boolean succeeded, List<KeyOperationResult> results) {
    public KeyTransactionResult {
        results = List.copyOf(results);
    }

    /**
     * The result of one operation.
     *
     * @param count how many keys it read, put or deleted
     * @param items the keys that it read, in their order
     */
    public record KeyOperationResult(long count, List<KeyEntry> items) {
        public KeyOperationResult {
            items = List.copyOf(items);
        }
    }
}
