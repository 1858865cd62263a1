/**
 * ZooKeeper's protocol, for clients of 3.4 to 3.9. A {@code RequestSequencer} keeps the order of a connection, its
 * {@code Client} holds session and identity, and {@code Requests} and {@code Writes} interpret the messages. The tree
 * is in {@code kv.znodes}.
 */
@NullMarked
package dev.roster.server.protocol.zookeeper;

import org.jspecify.annotations.NullMarked;
