/**
 * Nacos' naming service on the registry: connection-bound, heartbeat and persistent instances, lookups, and pushes.
 *
 * <p>Names, pushes, limits and differences from Nacos are in docs/reference/nacos.md.
 */
@NullMarked
package dev.roster.server.protocol.nacos.naming;

import org.jspecify.annotations.NullMarked;
