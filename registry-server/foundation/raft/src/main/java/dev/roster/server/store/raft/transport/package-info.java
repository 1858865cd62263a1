/** Connections and messages between members: Atomix's Netty transport behind guards, mutual TLS, and calls to a peer or the leader. */
@NullMarked
package dev.roster.server.store.raft.transport;

import org.jspecify.annotations.NullMarked;
