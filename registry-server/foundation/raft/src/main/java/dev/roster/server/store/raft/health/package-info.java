/** The watchdogs, and the comparison of the members' state. None of the watchdogs waits for the disk or the Raft thread. */
@NullMarked
package dev.roster.server.store.raft.health;

import org.jspecify.annotations.NullMarked;
