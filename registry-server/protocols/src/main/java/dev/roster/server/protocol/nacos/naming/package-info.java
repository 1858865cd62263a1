/** Nacos' naming service on the registry: connection-bound, heartbeat and persistent instances, lookups, and pushes. */
@NullMarked
package dev.roster.server.protocol.nacos.naming;

import org.jspecify.annotations.NullMarked;
