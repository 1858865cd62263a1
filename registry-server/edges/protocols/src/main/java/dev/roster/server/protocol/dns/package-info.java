/**
 * Services and nodes by DNS, under the names that Consul gives them. It only reads the index of this member's registry.
 *
 * <p>DNS has no credentials, so queries bypass the call pipeline: access is granted by network, and all allowed clients
 * see the same services.
 *
 * <p>Names, records and sizes are in docs/reference/dns.md.
 */
@NullMarked
package dev.roster.server.protocol.dns;

import org.jspecify.annotations.NullMarked;
