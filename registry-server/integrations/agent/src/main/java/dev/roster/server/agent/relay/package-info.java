/**
 * The agent's ports for the API, Consul and etcd: relays requests to a server, and serves lookups and streams from the
 * cache in an outage.
 *
 * <p>The relay drops {@code X-Forwarded-*} and passes on no client certificate. Cached responses ignore
 * {@code Roster-Min-Revision} and have no {@code Roster-Revision}; linearizable reads are never served from the cache.
 * A cached snapshot has revision 0, and its stream ends when a server is back.
 */
@NullMarked
package dev.roster.server.agent.relay;

import org.jspecify.annotations.NullMarked;
