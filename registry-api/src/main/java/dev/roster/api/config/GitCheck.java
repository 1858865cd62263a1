package dev.roster.api.config;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a checkout would do as the next commit of the branch. Paths are below the folder of the source.
 *
 * @param items the item of each file, by path; empty if nothing would be published
 * @param documents the new texts of the items that it changes
 * @param deleted the items that it deletes without a confirmation
 * @param notes the first 100 warnings about files
 * @param failure why it would not be published completely, null if it would
 */
public record GitCheck(Map<String, String> items, List<ConfigFileDocument> documents, List<String> deleted,
        List<GitRemark> notes, @Nullable GitFailure failure) {
    public GitCheck {
        items = Collections.unmodifiableMap(new TreeMap<>(items));
        documents = List.copyOf(documents);
        deleted = List.copyOf(deleted);
        notes = List.copyOf(notes);
    }
}
