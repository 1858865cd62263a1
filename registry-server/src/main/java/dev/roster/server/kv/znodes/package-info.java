/**
 * The tree and the sessions of ZooKeeper's clients. A member works out many changes on a {@code Draft}, and commits them with a journal of
 * their events if what it has read is still so. Reads and watches use its own replica. It knows no wire format.
 */
@NullMarked
package dev.roster.server.kv.znodes;

import org.jspecify.annotations.NullMarked;
