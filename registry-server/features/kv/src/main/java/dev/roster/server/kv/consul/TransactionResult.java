package dev.roster.server.kv.consul;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a transaction.
 *
 * @param results what its steps have read or written, in their order; only those of reads have values
 * @param failures if there are any, nothing was changed and there are no results
 */
public record TransactionResult(List<Entry> results, List<Failure> failures) {

    /** Why a step failed. */
    public enum Reason {
        ABSENT, EXISTS, OTHER_INDEX, OTHER_HOLDER, LOCK_DELAY, NO_SESSION
    }

    /**
     * A failed step.
     *
     * @param step its zero-based position in the transaction
     * @param found the key as the step has found it, null if it is absent
     */
    public record Failure(int step, Reason reason, @Nullable Entry found) {}

    public TransactionResult {
        results = List.copyOf(results);
        failures = List.copyOf(failures);
    }
}
