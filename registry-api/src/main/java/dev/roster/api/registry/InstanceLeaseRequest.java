package dev.roster.api.registry;

import org.jspecify.annotations.Nullable;

/**
 * A heartbeat for all instances that share a lease.
 *
 * @param digest from the previous response; null to get the list of instances
 */
public record InstanceLeaseRequest(@Nullable String digest) {}
