package dev.roster.api.kv;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Operations on keys that are carried out together, at one revision, or not at all.
 *
 * @param when what has to hold, all of it, before any operation; null means nothing
 * @param then what is done if it holds, in order; null means nothing
 * @param otherwise what is done if it does not; null means nothing
 */
public record KeyTransactionRequest(@Nullable List<KeyCondition> when, @Nullable List<KeyOperation> then,
        @Nullable List<KeyOperation> otherwise) {}
