/** Atomix's Raft with a guard on each step: elections, replication, commits, applying, sessions and read indexes. */
@NullMarked
package dev.roster.server.store.raft.consensus;

import org.jspecify.annotations.NullMarked;
