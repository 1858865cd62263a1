package dev.roster.api.registry;

import org.jspecify.annotations.Nullable;

/**
 * Replaces the status that an instance reported when it registered.
 *
 * @param status the status; required
 */
public record StatusRequest(@Nullable InstanceStatus status) {}
