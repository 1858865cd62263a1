package dev.roster.api.config;

import org.jspecify.annotations.Nullable;

/**
 * Saves a proposed change to an item.
 *
 * @param action the action
 * @param baseVersion the version that the author has seen; 0 or null: there must be none when it is published; for
 *     {@code undelete} the version that records the deletion
 * @param format the format of the content; for {@code publish}
 * @param content the whole document; for {@code publish}
 * @param toVersion the version whose document to restore; for {@code roll_back}
 * @param comment why, up to 500 characters; null if not specified
 */
public record DraftRequest(ConfigChangeRequest.@Nullable Action action, @Nullable Long baseVersion,
        @Nullable ConfigFormat format, @Nullable String content, @Nullable Long toVersion, @Nullable String comment) {}
