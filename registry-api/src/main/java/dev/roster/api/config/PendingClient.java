package dev.roster.api.config;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An application that has not yet applied the current version of an item, or has problems with it.
 *
 * @param client identifies the client
 * @param application its name, null if not specified
 * @param fetchedVersion the version that it has fetched, 0 for none
 * @param appliedVersion the version that it has applied, 0 for none
 * @param errors its binding errors
 * @param reportedAt when it reported this
 * @param service the service that it is registered as in this namespace, null if not reported
 * @param instance its id in the registry, null if not reported
 * @param state the most urgent state of its properties
 * @param properties the properties that changed since its start or are overridden, the most urgent first; possibly only
 *     the first of them; null if it does not report on properties
 * @param propertyCount how many properties it has reported
 */
public record PendingClient(String client, @Nullable String application, long fetchedVersion, long appliedVersion,
        List<BindingError> errors, Instant reportedAt, @Nullable String service, @Nullable String instance,
        @Nullable ClientState state, @Nullable List<PropertyReport> properties, @Nullable Integer propertyCount) {
    public PendingClient {
        errors = List.copyOf(errors);
        properties = properties == null ? null : List.copyOf(properties);
    }
}
