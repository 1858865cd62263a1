package dev.roster.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Changes to items of one namespace that are applied atomically, at one revision.
 *
 * @param changes 1 to 200, each for a different item, with up to 1.5 MiB of content in total
 * @param emergency why they cannot wait for the review that the namespace requires, in one line of 1 to 200 characters;
 *     for its admins. Null if they can
 */
public record ConfigChangesRequest(@Nullable List<ConfigChangeRequest> changes, @Nullable String emergency) {

    /** Creates a request without an emergency reason, so any required review applies. */
    public ConfigChangesRequest(@Nullable List<ConfigChangeRequest> changes) {
        this(changes, null);
    }
}
