/** Founding, joining and leaving a cluster, and what members know of each other: reachability, stalls and versions. */
@NullMarked
package dev.roster.server.store.raft.membership;

import org.jspecify.annotations.NullMarked;
