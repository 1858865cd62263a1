/**
 * ZooKeeper's protocol, for clients of 3.4 to 3.9. A {@code RequestSequencer} keeps the order of a connection, its
 * {@code Client} holds session and identity, and {@code Requests} and {@code Writes} interpret the messages. The tree
 * is in {@code kv.znodes}.
 *
 * <p>At each reconnect a client repeats its sign-ins in reverse order, so {@code super} must hold in either order.
 * Clients resume a session by its id and password before they sign in, which is why revocation cannot end it.
 *
 * <p>Guarantees, authentication and limits are in docs/reference/zookeeper.md.
 */
@NullMarked
package dev.roster.server.protocol.zookeeper;

import org.jspecify.annotations.NullMarked;
