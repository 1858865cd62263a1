/**
 * Services and nodes by DNS, under the names that Consul gives them. It only reads the index of this member's registry.
 *
 * <p>DNS has no credentials, so queries do not pass the gate: networks say who is answered, and all of these see the same services.
 */
@NullMarked
package dev.roster.server.protocol.dns;

import org.jspecify.annotations.NullMarked;
