/**
 * The API v3 of etcd. Each of its calls is defined once, as a {@link dev.roster.server.protocol.etcd.v3.Call}, and this package serves it
 * by gRPC and by the JSON gateway, with etcd's headers and error texts. What the calls do is in the packages below, which this one does
 * not know.
 *
 * <p>JSON calls are {@code POST} requests below {@code /v3} or {@code /v3beta}. Errors have etcd's codes and texts, in
 * JSON in the form of 3.4; a text that etcd lacks starts with {@code roster:}. Members report 3.6.5 because clients
 * choose features by version. {@code AuthStatus} has no {@code authRevision}, {@code /health} no {@code reason}, and
 * {@code /readyz} no check {@code data_corruption}.
 *
 * <h2>Limits</h2>
 * <ul>
 * <li>events of one revision for one watcher: 32 MiB. If exceeded: the watcher is canceled as compacted, and has to
 *     read the keys again.
 * <li>a role: 300 users, and 200 permissions of 512 characters. If exceeded: rejected, with the reason.
 * <li>roles of a user: 100. If exceeded: rejected, with the reason.
 * </ul>
 *
 * <p>Beyond 100,000 keys or 32 MiB, ranges in a read-only transaction are treated like single ranges, but all except
 * the largest must fit that size together. Otherwise the result is {@code RESOURCE_EXHAUSTED}, as for a write that
 * returns so many keys, or such a list of leases or their keys. Nothing is changed then.
 *
 * <h2>Differences from etcd, and their reasons</h2>
 * <ul>
 * <li>Revisions skip numbers. Granting a lease and compacting take one too. Reason: All that Roster stores shares one
 *     counter.
 * <li>History ends by itself, without a compaction. Reason: It is kept in memory.
 * <li>A compaction frees nothing, and does not cancel an open watcher that lags. Reason: Others share the history, so
 *     it is only hidden.
 * <li>A watch from the revision of a compaction is told of deletions at that revision. Reason: etcd 3.4 loses them.
 * <li>{@code progress_notify} reports every 5 to 10 s while the revision moves, not every 10 minutes. Reason: A quiet
 *     watcher can then resume within the history.
 * <li>The response to a progress request waits until all watchers of the stream have caught up. There is none while one
 *     starts in the future. Reason: Clients resume from its revision.
 * <li>The id of a watcher that was canceled as compacted is free again. Reason: etcd keeps the watcher until the client
 *     cancels it too.
 * <li>Leases that run out together share a revision. Reason: They end by one command.
 * <li>The id of a lease may be taken by another namespace. Reason: Ids are those of the whole cluster.
 * <li>A range with a sort target, a limit and no order is sorted as a whole. Equal keys stay in key order. Reason: etcd
 *     sorts only the first keys, and leaves the order of equal ones open.
 * <li>A transaction that puts and deletes one key is always rejected. Reason: etcd overlooks deletions without an end,
 *     and those in a later nested transaction.
 * <li>A negative revision reads the present, also in a transaction. Reason: etcd does so only outside of one.
 * <li>A negative start of a watch and unknown numbers of enums are rejected. Reason: They have no meaning.
 * <li>A write of unknown outcome fails with {@code UNKNOWN} and {@code request timed out}. Reason: After etcd's
 *     {@code UNAVAILABLE}, some clients repeat the write.
 * <li>Errors of Lock and Election about rights, limits or the leader keep their codes. Reason: With etcd's
 *     {@code UNKNOWN}, clients cannot tell what to retry.
 * <li>A stream ends with {@code UNAVAILABLE} when its token or a right ends. Reason: etcd goes on telling a watcher who
 *     has lost the right.
 * <li>Malformed JSON gets 400 with other words, also on streams. Reason: The words are the parser's.
 * <li>No response has CORS headers. Reason: Web pages must not use the port.
 * </ul>
 *
 * <h2>Administration</h2>
 * <ul>
 * <li>{@code member add}: Rejected. Use {@code bin/roster members add}. Reason: A member needs a name, which the
 *     request lacks.
 * <li>{@code member update}: Succeeds only if nothing changes. Reason: Addresses are Roster's to manage.
 * <li>{@code member list}: Ids follow from names. The peer URL has Roster's member port. Reason: Members talk Roster's
 *     own protocol.
 * <li>{@code member remove}, {@code member promote}, {@code move-leader}: Need an admin of the whole server. A removal
 *     takes seconds: add {@code --command-timeout=40s}. Reason: They concern all namespaces.
 * <li>{@code endpoint status}: Needs credentials or the anonymous role. The size is the memory of the whole store, the
 *     Raft index its revision. Reason: There is no database file.
 * <li>{@code endpoint hashkv}: Hashes the keys as they are at a revision. Equal on all members, and unlike etcd's hash.
 *     Reason: The history ends by itself.
 * <li>{@code alarm}: {@code NOSPACE} is listed while the disk or the room for keys is full. It cannot be raised or
 *     disarmed. Reason: It is measured, and ends with its cause.
 * <li>{@code snapshot save}: Writes a backup of all of Roster, for an admin of the whole server. Reason: Keys are
 *     restored with their users and grants.
 * <li>{@code snapshot status}, {@code snapshot restore}, {@code migrate}: Do not apply. Use {@code bin/roster restore}.
 *     Reason: They read etcd's files and ask no server.
 * </ul>
 */
@NullMarked
package dev.roster.server.protocol.etcd.v3;

import org.jspecify.annotations.NullMarked;
