/**
 * The ports of foreign protocols. Each speaks the server's TLS, and then gRPC or HTTP/1.1, as the first bytes of a
 * connection say; or it carries plain {@link dev.roster.server.protocol.port.Frames} by TCP and UDP. A protocol brings
 * its {@link dev.roster.server.protocol.port.Routes}; they run on the threads that serve connections, and never block.
 *
 * <p>Bounds connections and the memory that they hold. Must not know callers or operations: those belong to the call
 * pipeline.
 *
 * <p>A client has 30 seconds for its first bytes, and 60 for each further HTTP request. Once half of the memory is
 * used, new calls are rejected on connections that hold a 64th of the limit. From three quarters, all streams wait
 * except lease keep-alives, and those connections get no Nacos gRPC response over 64 KiB. The largest connection is
 * closed when memory is full, or streams have waited 5 to 10 seconds.
 *
 * <h2>Design</h2>
 *
 * <p>etcd's clients expect gRPC and HTTP/1.1 on one port, so a connection's first bytes select the handler. Its TLS
 * engine comes from the web server, so that settings and replaced certificates apply to both. A caller is cached while
 * the store stays at one revision, and for a second at most, so a revoked token fails on its next call. Memory is
 * counted here because gRPC bounds only single messages. Messages are generated from our own proto files, without
 * gRPC's stub generator.
 *
 * <p>Rejected alternatives: gRPC as a servlet in Jetty hands each call to another thread. A proxy in front of two
 * servers copies every byte, and loses the client's address and certificate.
 *
 * <p>{@code Negotiator} uses classes that gRPC calls internal, and {@code GrpcMemory} relies on how it writes frames;
 * the tests of {@code protocol.port} check both after an upgrade. HTTP/2 serves gRPC only. A handler that blocks holds
 * up all connections of its thread.
 */
@NullMarked
package dev.roster.server.protocol.port;

import org.jspecify.annotations.NullMarked;
