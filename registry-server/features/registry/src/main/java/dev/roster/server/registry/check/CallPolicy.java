package dev.roster.server.registry.check;

/**
 * Restrictions on active checks.
 *
 * @param addresses which addresses members may connect to
 * @param unverifiedTls whether checks may skip TLS certificate verification
 */
public record CallPolicy(AddressPolicy addresses, boolean unverifiedTls) {}
