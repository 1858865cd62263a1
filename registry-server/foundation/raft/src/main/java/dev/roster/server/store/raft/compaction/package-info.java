/** Takes snapshots, compacts the log, and transfers snapshots to members that are behind it. */
@NullMarked
package dev.roster.server.store.raft.compaction;

import org.jspecify.annotations.NullMarked;
