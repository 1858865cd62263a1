/** The Raft log on disk: reading, writing, truncating and checking the segment files of Atomix's journal. */
@NullMarked
package dev.roster.server.store.raft.log;

import org.jspecify.annotations.NullMarked;
