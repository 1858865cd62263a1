/**
 * The agent's address: passes requests on to a server, and answers lookups and streams from the cache while none answers.
 */
@NullMarked
package dev.roster.server.agent.relay;

import org.jspecify.annotations.NullMarked;
