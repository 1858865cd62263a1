package dev.roster.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of changes that were made together.
 *
 * @param revision the store revision of all of them
 * @param changes one for each change, in the order of the request
 * @param kept the secrets and disabled flags that stay as they are; null from a server before 0.4.0
 */
public record ConfigChanges(long revision, List<ChangedConfig> changes, @Nullable List<UndoNote> kept) {
    public ConfigChanges {
        changes = List.copyOf(changes);
    }
}
