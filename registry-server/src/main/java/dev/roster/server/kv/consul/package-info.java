/**
 * The keys of Consul's clients: entries with flags, and sessions that lock them. A change is worked out on a {@code Draft}, and
 * committed if what it has read is still so. Methods wait for the store, so they are not for event loops. It knows no HTTP.
 */
@NullMarked
package dev.roster.server.kv.consul;

import org.jspecify.annotations.NullMarked;
