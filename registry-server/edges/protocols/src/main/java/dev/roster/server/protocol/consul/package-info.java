/** Consul's HTTP API. Each {@code Endpoint} is reached through the {@code Router}, and reads wait in {@code Queries}. */
@NullMarked
package dev.roster.server.protocol.consul;

import org.jspecify.annotations.NullMarked;
