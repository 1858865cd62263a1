/** Consul's keys, sessions and transactions by HTTP. Their rules are in {@code kv.consul}. */
@NullMarked
package dev.roster.server.protocol.consul.keys;

import org.jspecify.annotations.NullMarked;
