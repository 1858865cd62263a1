package dev.roster.api.secrets;

import java.time.Instant;
import java.util.List;

/**
 * A secret in Roster's own store. Its values are never returned; applications get them through the items that refer to it.
 *
 * @param path its application and name, such as {@code orders/db}
 * @param number counts its changes
 * @param fields the names of its fields; empty if it is deleted
 * @param hasPrevious whether there is a previous value to put back
 * @param sharedWith patterns of the items of other applications that may refer to it
 * @param items those that refer to it, as far as the caller may read them
 * @param changedAt when it was last changed
 * @param changedBy who asked for that change
 */
public record NamedSecret(String path, long number, List<String> fields, boolean hasPrevious, List<String> sharedWith,
        List<String> items, Instant changedAt, String changedBy) {

    public NamedSecret {
        fields = List.copyOf(fields);
        sharedWith = List.copyOf(sharedWith);
        items = List.copyOf(items);
    }
}
