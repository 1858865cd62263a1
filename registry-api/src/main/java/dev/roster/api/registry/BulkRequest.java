package dev.roster.api.registry;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A bulk action on instances of a namespace: on all that match a filter, or on some of a service by their ids.
 *
 * @param filter selects the instances; required without {@code ids}, and an additional condition with them
 * @param service the service whose instances {@code ids} names; required with them, and only then
 * @param ids which instances of the service, at most 10,000; those that are not registered (any more) are skipped
 * @param action the action; required
 * @param override the override to apply; required to override and to amend, and only then
 * @param reason why instances are released or removed, for the audit log, up to 200 characters; an override has its own
 * @param preview whether only to report what would be done; null means false
 */
public record BulkRequest(@Nullable String filter, @Nullable String service, @Nullable List<String> ids,
        @Nullable BulkAction action, @Nullable OverrideRequest override, @Nullable String reason,
        @Nullable Boolean preview) {}
