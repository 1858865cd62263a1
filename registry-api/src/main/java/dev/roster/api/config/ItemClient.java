package dev.roster.api.config;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An application that follows an item, and what it says of it.
 *
 * @param client which one
 * @param application its name, null if not said
 * @param fetchedVersion the version that it has fetched last, 0 for none
 * @param appliedVersion the version that it runs with, 0 for none
 * @param errors what it could not make use of
 * @param reportedAt since when it says so
 * @param profiles its profiles by name, as far as the items that it follows tell; null outside the list of an item's clients
 */
public record ItemClient(String client, @Nullable String application, long fetchedVersion, long appliedVersion,
        List<BindingError> errors, Instant reportedAt, @Nullable List<String> profiles) {
    public ItemClient {
        errors = List.copyOf(errors);
        profiles = profiles == null ? null : List.copyOf(profiles);
    }
}
