/**
 * ZooKeeper's tree and sessions. A member batches changes on a {@code Draft} and commits them, with a journal of their
 * events, if what it read is unchanged. Reads and watches use the local replica. Independent of the wire format.
 */
@NullMarked
package dev.roster.server.kv.znodes;

import org.jspecify.annotations.NullMarked;
