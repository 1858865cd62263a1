package dev.roster.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The items of a namespace that have passwords in plain text.
 *
 * @param items those that the caller may read, by name
 * @param complete false if there may be more
 * @param followsGit whether the namespace follows Git, where only a reference keeps a value out of the repository
 * @param readers who could not read the passwords once they are encrypted; null unless it was asked for
 */
public record PlainPasswordList(List<PlainPasswordItem> items, boolean complete, boolean followsGit,
        @Nullable ExcludedReaders readers) {
    public PlainPasswordList {
        items = List.copyOf(items);
    }
}
