/**
 * Version 2 of etcd's API as etcd 3.4 serves it, and the probe paths of etcd 3.6. The rules of the keys are in
 * {@code kv.etcd2}; members, users and roles are those that version 3 shows.
 *
 * <h2>Paths</h2>
 * <ul>
 * <li>{@code /v2/keys/…}: all methods and parameters. Who may call it: {@code reader} reads and {@code application}
 *     writes.
 * <li>{@code /v2/members}, {@code /v2/members/leader}, {@code /v2/machines}: the members and their client URLs. Who may
 *     call it: any caller reads, an admin changes.
 * <li>{@code /v2/auth/users}, {@code /v2/auth/roles}: Roster's users and groups, the same as in version 3. Who may call
 *     it: an admin.
 * <li>{@code /v2/auth/enable}: whether clients need credentials; one switch for both versions. Who may call it: any
 *     caller reads; an admin changes.
 * <li>{@code /v2/stats/self}, {@code leader}, {@code store}: statistics. Who may call it: readers of any key.
 * <li>{@code /health}: 200 if the member has caught up and reaches a majority within 4 s, else 503. With
 *     {@code serializable=true}, the check of {@code /livez}. Who may call it: any caller.
 * <li>{@code /livez}: 200 if the member can read its replica ({@code serializable_read}), also without a leader. Who
 *     may call it: any caller.
 * <li>{@code /readyz}: that check, that of {@code /health} ({@code linearizable_read}) and {@code non_learner}. Both
 *     paths take {@code verbose}, {@code exclude=CHECK} and {@code /CHECK}. Who may call it: any caller.
 * <li>{@code /version}: the reported version, 3.6.5. Who may call it: any caller.
 * <li>{@code /metrics}: {@code etcd_server_has_leader}, {@code etcd_server_is_leader},
 *     {@code process_resident_memory_bytes}. Who may call it: any caller.
 * </ul>
 *
 * <p>In Roster's own API, the tree has no indexes, and each directory is an empty key that ends in a slash.
 *
 * <h2>Expiry</h2>
 *
 * <p>The member that takes a write sets {@code expiration} by its clock, and the leader removes the key by its own, so
 * keep the clocks in step. The leader looks every 200 ms.
 *
 * <p>No client can refresh a key during an election or a restart. A new leader therefore leaves each key its TTL once
 * more, up to one minute. An overdue key shows its {@code expiration} and no {@code ttl}.
 *
 * <h2>Limits</h2>
 *
 * <p>An oversized key, value, TTL or listing gets 400 with error 209. A full tree, namespace or store gets 403 with
 * error 300; deletions and expiry continue. Watches have a history of 1,000 events and 16 MiB (400, error 401). At most
 * 10,000 writes with 16 million characters wait at a member (500, error 300). The {@code cause} of the error says what
 * was exceeded. After {@code etcdserver: request timed out}, a write may or may not have happened.
 *
 * <p>A watch ends without a further event when its client falls behind the history, its caller loses a right, or its
 * member stops. Ask again with {@code waitIndex} to continue or to get the error. A restored backup brings its own
 * index, which may be lower: restart the clients that watch.
 *
 * <h2>Differences from etcd 3.4</h2>
 * <ul>
 * <li>etcd: The index also counts changes of members, users and roles. Roster: It starts at 0 and counts changes of
 *     keys. Reason: Those are not stored in this tree.
 * <li>etcd: A listing without {@code sorted} has any order. Roster: It is sorted. Reason: The store is ordered.
 * <li>etcd: A new leader removes overdue keys at once; their {@code ttl} may be negative. Roster: It extends them.
 *     Reason: An election must not deregister live services.
 * <li>etcd: A stream that begins in the history stalls after one event. Roster: It continues. Reason: Events would be
 *     lost.
 * <li>etcd: A stream is told twice that the watched node is gone. Roster: It is told once. Reason: One index is one
 *     event.
 * <li>etcd: The history tells a watch of {@code /ab} that the directory {@code /a} is gone. Roster: It does not.
 *     Reason: {@code /ab} is not in {@code /a}.
 * <li>etcd: A permission on {@code /shop} lists that directory. Roster: It needs a grant on everything in it. Reason: A
 *     listing shows values.
 * <li>etcd: Bytes that are not UTF-8 are stored, and read as U+FFFD. Roster: Values store U+FFFD. Keys with it are
 *     rejected. Reason: JSON cannot return such bytes.
 * <li>etcd: JSON escapes {@code <}, {@code >} and {@code &}. Roster: They stand as they are. Reason: Parsers read the
 *     same.
 * <li>etcd: A bare {@code ;} in a form is error 210. Roster: It is part of the value. Reason: It is not ambiguous.
 * <li>etcd: Rejections of malformed escapes, member bodies and auth paths, and redirects, have texts of their own.
 *     Roster: The texts differ, and an auth path that is too deep names no user. Reason: Most come from Go's libraries.
 * <li>etcd: Any web page may call (CORS). Roster: No CORS headers. Reason: Pages must not use the anonymous role.
 * <li>etcd: Statistics are open, count the cluster's writes, and measure Raft's traffic. Roster: They need a right and
 *     count this member's work since its start. Raft's figures are 0. Reason: Roster's metrics cover replication.
 * <li>etcd: {@code /health} fails when the store is full. Roster: It stays healthy. Reason: Clients must reach a member
 *     to delete keys.
 * <li>etcd: {@code X-Raft-Index} is a position in the log. Roster: It is the store's revision. Reason: Roster orders
 *     changes by revision.
 * <li>etcd: {@code member update} changes an address. Roster: It confirms the current one, or gets 409 with the setting
 *     to change. Reason: Addresses are settings.
 * <li>etcd: {@code member add} adds an address. Roster: 409; use {@code bin/roster members add}. Reason: Members are
 *     known by name.
 * <li>etcd: The role {@code guest} serves clients without credentials; the user {@code root} is an admin. Roster: Both
 *     are ordinary names. Set {@code roster.protocol.anonymous-role}, and run {@code user grant root --roles root}.
 *     Reason: A name alone gives no rights.
 * <li>etcd: A role may write what it cannot read, or be granted before it exists. Roster: 409 and 404. Reason: Grants
 *     cannot say it.
 * <li>etcd: A {@code PUT} of a user or role is atomic. Roster: Its steps are separate changes; after a failure, read
 *     what was done. Reason: Users, groups and grants are stored apart.
 * <li>etcd: {@code etcdctl backup} copies etcd's files. Roster: Use {@code bin/roster backup}. Reason: It asks no
 *     server.
 * </ul>
 */
@NullMarked
package dev.roster.server.protocol.etcd.v2;

import org.jspecify.annotations.NullMarked;
