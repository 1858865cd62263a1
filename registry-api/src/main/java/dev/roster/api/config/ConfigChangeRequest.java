package dev.roster.api.config;

import org.jspecify.annotations.Nullable;

/**
 * One change in an atomic batch.
 *
 * @param name name of the item
 * @param action the action
 * @param expectedVersion the version that the author has seen; 0: the item must not exist; for {@code undelete} the
 *     version that records the deletion. Null is allowed only for an item that does not exist
 * @param format the format of the content; for {@code publish}
 * @param content the whole document; for {@code publish}
 * @param toVersion the version whose document to restore; for {@code roll_back}
 * @param comment why, up to 500 characters; null if not specified
 */
public record ConfigChangeRequest(@Nullable String name, @Nullable Action action, @Nullable Long expectedVersion,
        @Nullable ConfigFormat format, @Nullable String content, @Nullable Long toVersion, @Nullable String comment) {

    /** The action on an item; on the wire in lower case. */
    public enum Action {
        PUBLISH, ROLL_BACK, DELETE, UNDELETE
    }
}
