package dev.roster.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates a change set.
 *
 * @param title what it is about, 1 to 200 characters
 * @param description further details, up to 4,000 characters; null if nothing
 * @param changes its first drafts, each of another item; if one is rejected, nothing is created. Null for none
 */
public record ChangeSetRequest(@Nullable String title, @Nullable String description,
        @Nullable List<ConfigChangeRequest> changes) {

    /** Creates the request for an empty change set. */
    public ChangeSetRequest(@Nullable String title, @Nullable String description) {
        this(title, description, null);
    }
}
