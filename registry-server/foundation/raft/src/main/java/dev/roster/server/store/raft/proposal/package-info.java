/** The way of a command into the log: batches, retries, deadlines, the state size limit, and read barriers. */
@NullMarked
package dev.roster.server.store.raft.proposal;

import org.jspecify.annotations.NullMarked;
