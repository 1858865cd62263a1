/**
 * The agent's HTTP endpoint: relays requests to a server, and serves lookups and streams from the cache in an outage.
 */
@NullMarked
package dev.roster.server.agent.relay;

import org.jspecify.annotations.NullMarked;
