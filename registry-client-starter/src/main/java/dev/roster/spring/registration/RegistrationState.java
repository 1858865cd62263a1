package dev.roster.spring.registration;

import dev.roster.client.InstanceKeeper;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a registration's state.
 *
 * @param registration what is registered, or would be
 * @param status {@code UP}, {@code DOWN} or {@code OUT_OF_SERVICE} while it is kept out of service, {@code UNKNOWN}
 *     while Roster has not confirmed it
 * @param keeper keeps the instance registered, null while it is kept out of service
 */
public record RegistrationState(RosterRegistration registration, String status, @Nullable InstanceKeeper keeper) {}
