/** Lease deadlines on the leader, keep-alives from the other members, and expiry with self-preservation. */
@NullMarked
package dev.roster.server.store.raft.lease;

import org.jspecify.annotations.NullMarked;
