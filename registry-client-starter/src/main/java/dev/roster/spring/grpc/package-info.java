/**
 * gRPC channels to {@code roster:///service}: a name resolver fed by the client's stream, and a load-balancing policy that
 * uses the same choice of instances as HTTP calls. It has no settings of its own, and offers nothing to other packages.
 *
 * <p>gRPC's registries belong to the JVM, so the providers have no state; each channel gets its application's beans as a
 * resolver argument. Resolver and balancer run in the channel's synchronization context, and never block it.
 *
 * <p>The server's side is in {@code registration} (port and shutdown order), {@code lane} and {@code calls}.
 */
@NullMarked
package dev.roster.spring.grpc;

import org.jspecify.annotations.NullMarked;
