/**
 * The ports of foreign protocols. Each speaks the server's TLS, and then gRPC or HTTP/1.1, as the first bytes of a connection say; or
 * it carries plain {@link dev.roster.server.protocol.port.Frames} by TCP and UDP.
 * A protocol brings its {@link dev.roster.server.protocol.port.Routes}; they run on the threads that serve connections, and never block.
 *
 * <p>Bounds connections and the memory that they hold. Must not know who calls or what for: that is the business of the gate.
 */
@NullMarked
package dev.roster.server.protocol.port;

import org.jspecify.annotations.NullMarked;
