package dev.roster.api.registry;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An operator's drain or weight, which applies again when its instance registers again.
 *
 * @param id id of the instance
 * @param host the address with which it had registered
 * @param hostName the name of its machine or pod, which a registration must have too; null if it had reported none, and
 *     then the address must be the same
 * @param override the status or weight
 * @param goneAt since when the instance is not registered, null while it is
 * @param expiresAt when the override will be forgotten, null while the instance is registered
 */
public record RememberedOverride(String id, String host, @Nullable String hostName, InstanceOverride override,
        @Nullable Instant goneAt, @Nullable Instant expiresAt) {}
