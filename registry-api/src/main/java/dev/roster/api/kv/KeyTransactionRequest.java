package dev.roster.api.kv;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Operations on keys that are executed atomically, at one revision.
 *
 * @param when the conditions, which must all hold before any operation; null means none
 * @param then the operations to execute if they hold, in order; null means none
 * @param otherwise the operations to execute if they do not; null means none
 */
public record KeyTransactionRequest(@Nullable List<KeyCondition> when, @Nullable List<KeyOperation> then,
        @Nullable List<KeyOperation> otherwise) {}
