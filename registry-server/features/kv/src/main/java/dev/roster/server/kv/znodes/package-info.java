/**
 * ZooKeeper's tree and sessions. A member batches changes on a {@code Draft} and commits them, with a journal of their
 * events, if what it read is unchanged. Reads and watches use the local replica. Independent of the wire format.
 *
 * <h2>Design</h2>
 *
 * <p>Writes are batched because clients send thousands without waiting. The state machine knows nothing of znodes.
 *
 * <p>A zxid is the revision and the place in the batch. A counter, as etcd v2 has, would make all members conflict.
 * This way they conflict only on the same znode or parent, and take turns after two losses.
 *
 * <p>The transaction writes its events to one key. Changes of keys would not show a znode that is created and deleted
 * in one batch. Members read this journal from the history. Every view and every response to a write first fires the
 * watches up to it.
 *
 * <p>Data and stat are two keys. A new child does not copy its parent's data, and the key browser shows data as it is.
 *
 * <p>A session is a key on a lease, which each connection writes again. Writes compare that revision, which fences
 * those of an older connection. The same write brings a member up to all that the client has seen. Ephemeral znodes are
 * not on the lease, since their parents have to change with them: the leader deletes them afterwards.
 *
 * <p>An unauthenticated session is not stored. Clients ask for a session before they sign in, and only signed-in
 * callers may write to the log.
 *
 * <p>Roster's passwords have a scheme of their own. As {@code digest} they would end up in ACLs as unsalted SHA-1, and
 * every ordinary digest would count as a failed login.
 *
 * <p>No Jute library. The encoding has six types, and its records would only be copied into ours. Our reader checks
 * each length against the message before it allocates. Tests use the real client.
 *
 * <p>Creating children of one znode through several members is slower than through one. A session with hundreds of
 * ephemeral znodes does not end atomically. A read waits for the earlier writes of its connection, and later writes
 * wait for the read.
 */
@NullMarked
package dev.roster.server.kv.znodes;

import org.jspecify.annotations.NullMarked;
