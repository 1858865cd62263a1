package dev.roster.api.registry;

import java.time.Instant;

/**
 * A host in maintenance, whose instances must not be called.
 *
 * @param host the host, as the instances on it name it
 * @param reason why, possibly empty
 * @param by name of the operator
 * @param at since when, by the clock of the member that received the request
 */
public record HostMaintenance(String host, String reason, String by, Instant at) {}
