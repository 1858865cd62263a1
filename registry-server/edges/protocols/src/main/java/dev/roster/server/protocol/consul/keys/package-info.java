/**
 * Consul's keys, sessions and transactions by HTTP. Their rules are in {@code kv.consul}.
 *
 * <p>Indexes, sessions and permissions are in docs/reference/consul.md.
 */
@NullMarked
package dev.roster.server.protocol.consul.keys;

import org.jspecify.annotations.NullMarked;
