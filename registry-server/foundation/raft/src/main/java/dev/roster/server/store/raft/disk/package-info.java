/** A member's data directory, the small files in it (votes, cluster id, markers), and the disk's space and speed. */
@NullMarked
package dev.roster.server.store.raft.disk;

import org.jspecify.annotations.NullMarked;
