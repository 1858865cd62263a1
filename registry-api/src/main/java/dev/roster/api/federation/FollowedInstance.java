package dev.roster.api.federation;

import org.jspecify.annotations.Nullable;

/**
 * An instance of a data center that is followed.
 *
 * @param namespace namespace of its service there
 * @param service name of its service
 * @param id its id there
 * @param offer how to call it, null if it is gone or not healthy
 */
public record FollowedInstance(String namespace, String service, String id, @Nullable InstanceOffer offer) {}
