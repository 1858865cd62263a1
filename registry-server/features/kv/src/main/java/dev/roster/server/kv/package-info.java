/**
 * The key-value store for clients, organized in {@linkplain dev.roster.server.kv.Tree trees}, with grants, limits and
 * quotas.
 *
 * <p>{@link dev.roster.server.kv.Keys}, {@link dev.roster.server.kv.KeyLeases}, {@link dev.roster.server.kv.KeyWatches}
 * and {@link dev.roster.server.kv.KeyElections} offer the model of etcd v3. {@link dev.roster.server.kv.KeyEdits} and
 * {@link dev.roster.server.kv.KeyBrowser} add operations for users and scripts. All use the store's value types, with
 * keys that are relative to a tree, and know no protocol.
 *
 * <p>They are thread-safe, and no method that returns a future blocks. A failure that is known at once is thrown;
 * others fail the future. The audit context has to be bound during the call only.
 *
 * <h2>Design</h2>
 *
 * <p>Below {@code kv/<namespace>/<tree>} are these keys:
 * <ul>
 * <li>{@code /<key>}: the client's value
 * <li>{@code !lease/<id>}: a marker, attached to the lease, that makes it one of this tree
 * <li>{@code !compacted}: the oldest revision that clients may read
 * <li>{@code !sequence}: the number of the last in-order key
 * </ul>
 *
 * <p>The log gets compares and writes only. The member that was asked takes reads and previous values from the history
 * afterwards. A transaction writes a key once, so at any point within it a key is as it was one revision before, or as
 * it is at the end. The member also tries the reads before it proposes, and rejects a response that is too large while
 * nothing is written yet.
 *
 * <p>A put checks the marker of its lease in the same transaction, so it cannot reach the lease of an instance or of
 * another tree.
 *
 * <p>These alternatives were rejected:
 * <ul>
 * <li>Reads in the log. Every replica encodes the results of a batch, and again at each replay. 128 reads of one large
 *     value are 192 MiB for a request of 2 KB. An estimate beforehand races with puts that are under way.
 * <li>A revision counter for each tree. Every write would contend for it, or the state machine would have to know
 *     trees.
 * <li>{@code compact} cuts the store's history. One client would end the streams of all others.
 * <li>Types of the feature's own. Some twenty records would repeat those of the store, field for field.
 * </ul>
 *
 * <h2>Known limits</h2>
 * <ul>
 * <li>A response can grow too large, or its revision be dropped, between the trial and the commit. The caller is then
 *     told that the outcome is unknown, never that it was rejected.
 * <li>Granting a lease takes two commands and makes a revision. If the member dies between them, the id stays taken
 *     until its time is over.
 * <li>Rights on the keys of a lease are checked just before it is revoked. A key that is attached in between is deleted
 *     too.
 * <li>Deleting a range or revoking a lease holds up other commands for as long as its keys take.
 * </ul>
 */
@NullMarked
package dev.roster.server.kv;

import org.jspecify.annotations.NullMarked;
