/**
 * The ports of foreign protocols. Each speaks the server's TLS, and then gRPC or HTTP/1.1, as the first bytes of a
 * connection say; or it carries plain {@link dev.roster.server.protocol.port.Frames} by TCP and UDP. A protocol brings
 * its {@link dev.roster.server.protocol.port.Routes}; they run on the threads that serve connections, and never block.
 *
 * <p>Bounds connections and the memory that they hold. Must not know callers or operations: those belong to the call
 * pipeline.
 */
@NullMarked
package dev.roster.server.protocol.port;

import org.jspecify.annotations.NullMarked;
