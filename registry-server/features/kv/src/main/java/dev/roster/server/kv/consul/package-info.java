/**
 * Consul's key-value model: entries with flags, and sessions that lock them. A change is computed on a {@code Draft}
 * and committed if what it read is unchanged. Methods block on the store, so do not call them on event loops.
 * Independent of HTTP.
 */
@NullMarked
package dev.roster.server.kv.consul;

import org.jspecify.annotations.NullMarked;
