package dev.roster.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of an item in an application.
 *
 * @param name name of the item
 * @param fetchedVersion the version that it has fetched last, 0 or null if the item does not exist for it
 * @param appliedVersion the version that it has applied, 0 or null for none
 * @param errors why the fetched version was not applied, or not by all of the application; at most 20
 * @param properties the properties that have changed since the application started, and those that are overridden; at
 *     most 100, the most urgent first; null if the application does not report on properties
 * @param appliedRevision the {@code revision} of the item as it was applied, which a rotation raises; null if not reported
 */
public record ItemDeliveryRequest(@Nullable String name, @Nullable Long fetchedVersion, @Nullable Long appliedVersion,
        @Nullable List<BindingError> errors, @Nullable List<PropertyReport> properties,
        @Nullable Long appliedRevision) {

    /** Creates a report without a revision. */
    public ItemDeliveryRequest(@Nullable String name, @Nullable Long fetchedVersion, @Nullable Long appliedVersion,
            @Nullable List<BindingError> errors, @Nullable List<PropertyReport> properties) {
        this(name, fetchedVersion, appliedVersion, errors, properties, null);
    }

    /** Creates a report without property states. */
    public ItemDeliveryRequest(@Nullable String name, @Nullable Long fetchedVersion, @Nullable Long appliedVersion,
            @Nullable List<BindingError> errors) {
        this(name, fetchedVersion, appliedVersion, errors, null);
    }
}
