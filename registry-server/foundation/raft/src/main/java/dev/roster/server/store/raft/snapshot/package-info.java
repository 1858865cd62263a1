/** Snapshots on disk, and the Atomix service that applies entries to the state machine and restores it. */
@NullMarked
package dev.roster.server.store.raft.snapshot;

import org.jspecify.annotations.NullMarked;
