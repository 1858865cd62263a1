/**
 * Puts the other packages together into a running member. {@link dev.roster.server.store.raft.engine.AtomixReplicator}
 * is the entry point.
 */
@NullMarked
package dev.roster.server.store.raft.engine;

import org.jspecify.annotations.NullMarked;
