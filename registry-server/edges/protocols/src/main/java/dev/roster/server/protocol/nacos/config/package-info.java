/**
 * Configuration for Nacos' clients and scripts, by gRPC and HTTP. What a name means and who may do what is decided in
 * {@code config.nacos}.
 *
 * <p>Calls, names and differences from Nacos are in docs/reference/nacos.md.
 */
@NullMarked
package dev.roster.server.protocol.nacos.config;

import org.jspecify.annotations.NullMarked;
