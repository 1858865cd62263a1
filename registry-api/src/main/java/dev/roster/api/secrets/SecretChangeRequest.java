package dev.roster.api.secrets;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Changes a secret in Roster's own store.
 *
 * @param path required: its application and name, such as {@code orders/db}; to delete one field, followed by {@code #field}
 * @param action {@code SET} by default
 * @param fields the values to set, by name; other fields stay
 * @param sharedWith replaces the patterns of other items that may refer to it; only an admin may give it
 * @param expectedNumber the number that the secret must have, 0 for a new one; null for any
 * @param comment why it is changed
 * @param emergency why it cannot wait for a required review
 */
public record SecretChangeRequest(@Nullable String path, @Nullable Action action, @Nullable Map<String, String> fields,
        @Nullable List<String> sharedWith, @Nullable Long expectedNumber, @Nullable String comment,
        @Nullable String emergency) {

    /** What is done to a secret; on the wire in lower case. */
    public enum Action {
        /** Creates or rotates it. */
        SET,
        /** Puts back its previous value, also after it was deleted. */
        REVERT,
        /** Deletes it or one field, if no item refers to that. */
        DELETE
    }

    /** Leaves out the values. */
    @Override
    public String toString() {
        return "SecretChangeRequest[path=" + path + ", action=" + action + "]";
    }
}
