package dev.roster.api.config;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An application that watches an item, with its report on that item.
 *
 * @param client identifies the client
 * @param application its name, null if not specified
 * @param fetchedVersion the version that it has fetched last, 0 for none
 * @param appliedVersion the version that it has applied, 0 for none
 * @param errors its binding errors
 * @param reportedAt since when it has reported this state
 * @param profiles its profiles by name, as far as they can be inferred from the items that it watches; null outside the
 *     list of an item's clients
 * @param service the service that it is registered as in this namespace, null if not reported
 * @param instance its id in the registry, null if not reported
 * @param state the most urgent state of its properties
 * @param properties the properties that changed since its start or are overridden, the most urgent first; possibly only
 *     the first of them; null if it does not report on properties
 * @param propertyCount how many properties it has reported
 * @param appliedRevision the {@code revision} of the item as it has applied it, null if not reported
 * @param olderSecrets whether it lacks the last rotation of a referenced secret; null if there was none, or if it reports
 *     no revision
 */
public record ItemClient(String client, @Nullable String application, long fetchedVersion, long appliedVersion,
        List<BindingError> errors, Instant reportedAt, @Nullable List<String> profiles, @Nullable String service,
        @Nullable String instance, @Nullable ClientState state, @Nullable List<PropertyReport> properties,
        @Nullable Integer propertyCount, @Nullable Long appliedRevision, @Nullable Boolean olderSecrets) {
    public ItemClient {
        errors = List.copyOf(errors);
        profiles = profiles == null ? null : List.copyOf(profiles);
        properties = properties == null ? null : List.copyOf(properties);
    }
}
