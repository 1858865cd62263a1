/**
 * The server as a whole: its start, its memory, and all tables that compare it with etcd through the network.
 *
 * <p>{@code ThroughTheWire} runs the benchmarks of the HTTP API, the registry, heartbeats and the idle server together,
 * in about 17 minutes.
 */
@NullMarked
package dev.roster.benchmarks.server;

import org.jspecify.annotations.NullMarked;
