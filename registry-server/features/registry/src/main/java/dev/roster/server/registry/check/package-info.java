/**
 * Runs health checks. Each instance is assigned to one member, which probes it, records status changes and removes it
 * if it stays critical for too long.
 *
 * <p>Offers {@link dev.roster.server.registry.check.CheckEvaluator} and
 * {@link dev.roster.server.registry.check.AddressPolicy} to the composition root. Members announce themselves with a
 * leased key {@code registry-runners/<member>}, so at a given revision all agree on the membership, and each computes
 * its own share (rendezvous hashing: when a member joins or leaves, only its share moves). Members at different
 * revisions do no harm, because every write is conditional on the state that it is based on.
 *
 * <p>gRPC checks use {@code grpc-netty}, because the JDK's client supports neither trailers nor cleartext HTTP/2
 * without an upgrade. The two health messages are encoded by hand, so that a member without other protocols never loads
 * Protocol Buffers. Each check opens its own channel to the address that was validated, without the library's name
 * resolution, proxies or retries.
 */
@NullMarked
package dev.roster.server.registry.check;

import org.jspecify.annotations.NullMarked;
