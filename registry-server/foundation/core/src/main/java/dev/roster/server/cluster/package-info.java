/**
 * The cluster as one member sees it: members, leadership, readiness.
 *
 * <p>{@link dev.roster.server.cluster.ClusterView} is the port; the replication engine implements it, and {@code boot}
 * wires the two. Nothing here implements cluster changes or depends on Raft or HTTP.
 */
@NullMarked
package dev.roster.server.cluster;

import org.jspecify.annotations.NullMarked;
