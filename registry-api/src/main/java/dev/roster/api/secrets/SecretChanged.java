package dev.roster.api.secrets;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of changing a secret.
 *
 * @param path its application and name
 * @param number the number that it has now
 * @param addedFields the fields that it did not have before
 * @param items the items whose clients get a new value, as far as the caller may read them
 * @param changeSet the id of the change set that waits for review; null if the change is in effect
 */
public record SecretChanged(String path, long number, List<String> addedFields, List<String> items,
        @Nullable Long changeSet) {

    public SecretChanged {
        addedFields = List.copyOf(addedFields);
        items = List.copyOf(items);
    }
}
