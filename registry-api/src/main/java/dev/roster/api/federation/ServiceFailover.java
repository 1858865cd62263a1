package dev.roster.api.federation;

import java.time.Instant;

/**
 * A service that has no healthy instance of its own, and is served by another data center.
 *
 * @param namespace its namespace here
 * @param service its name
 * @param since since when that data center serves it
 */
public record ServiceFailover(String namespace, String service, Instant since) {}
