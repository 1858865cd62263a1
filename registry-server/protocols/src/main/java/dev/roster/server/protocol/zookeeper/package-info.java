/**
 * ZooKeeper's protocol, for clients of 3.4 to 3.9. A {@code RequestSequencer} keeps the order of a connection, its
 * {@code Client} holds session and identity, and {@code Requests} and {@code Writes} interpret the messages. The tree
 * is in {@code kv.znodes}.
 *
 * <h2>Operations</h2>
 * <ul>
 * <li>znodes: persistent, ephemeral, sequential, container, TTL; chroot
 * <li>writes: {@code create}, {@code delete}, {@code setData}, {@code setACL}, {@code multi}
 * <li>reads: {@code exists}, {@code getData}, {@code getChildren}, {@code getACL}, {@code getAllChildrenNumber},
 *     {@code getEphemerals}, {@code whoAmI}, {@code multi} of reads, {@code sync}
 * <li>watches: one-time, persistent, recursive; their removal
 * </ul>
 *
 * <h2>Ordering</h2>
 * <ul>
 * <li>Reads come from the client's member and may be behind. They never go back, even at another member. After
 *     {@code sync} they show every write that was acknowledged before it.
 * <li>A client gets the event of a watch before any response that shows the change. Events come in the order of the
 *     changes.
 * <li>After a reconnect, one-time watches fire for what they have missed. Persistent ones do not, as in ZooKeeper.
 * <li>{@code ConnectionLoss} leaves open whether a write was made. If it was not, no later write of that connection
 *     was.
 * </ul>
 *
 * <h2>Sessions</h2>
 *
 * <p>A session may outlive its timeout by an eighth. A member that cannot reach the leader stops responding, so its
 * clients see {@code Disconnected} before their sessions can expire. Ephemeral znodes are gone when {@code close}
 * returns. After an expiry they go within a moment, and before a member tells the client {@code Expired}. Empty
 * containers and expired TTL znodes are deleted every {@code container-check-interval} (1 min).
 *
 * <h2>Authentication</h2>
 *
 * <p>A client without credentials has the rights of its certificate, or the anonymous role. If it has neither, it gets
 * {@code NoAuth} and has a minute to sign in. Its session begins when it does: a connection that breaks before that
 * ends in {@code Expired}.
 * <ul>
 * <li>{@code roster TOKEN} or {@code roster user:password}. Signs in to Roster: yes. Gives an identity for ACLs: no.
 * <li>{@code digest user:password}. Signs in to Roster: no. Gives an identity for ACLs: yes.
 * <li>{@code digest anyname:TOKEN}, for clients that know no other scheme. Signs in to Roster: yes. Gives an identity
 *     for ACLs: yes, which changes with the token.
 * <li>{@code super TOKEN} or {@code super user:password}. Signs in to Roster: yes, for admins of the namespace. Gives
 *     an identity for ACLs: ACLs do not apply.
 * </ul>
 *
 * <p>Wrong or revoked credentials give {@code AuthFailed}, and the client does not retry. At each reconnect a client
 * repeats all its sign-ins in reverse order; {@code super} holds in either order. Clients resume a session by its id
 * and password before they sign in, which is why revocation cannot end it. With security off, any client may be
 * {@code super}.
 *
 * <p>A request needs both a grant on the path as a key and the permission of the ACL. Reading takes {@code reader},
 * writing {@code application}. A grant on {@code /apps/orders*} also allows {@code exists} without a watch on
 * {@code /apps}. Lists of children leave out paths without a grant. Events need the right to read the znode.
 *
 * <h2>Quotas and limits</h2>
 *
 * <p>{@code /zookeeper} is read-only and its {@code config} is empty, so Curator keeps its connect string. A znode and
 * a session each count as a key of the namespace, but only a full store rejects a session. ACLs do not count as bytes,
 * but cannot grow in a full namespace.
 * <ul>
 * <li>a request: 1 MiB. If exceeded: the connection is closed.
 * <li>a path: 3,900 bytes. If exceeded: {@code BadArguments}.
 * <li>a {@code multi}: what fits a request, except: more than 31,000 changed znodes (21,000 if they are ephemeral,
 *     containers or have a TTL), which takes very short paths; more than 1,000 {@code getChildren}; or 16 MiB with the
 *     ACLs of each znode and its parent. If exceeded: {@code BadArguments}.
 * <li>an ACL: 64 entries, ids of 256 characters. If exceeded: {@code InvalidACL}.
 * <li>identities of a connection: 32. If exceeded: {@code AuthFailed}.
 * <li>a response: 100,000 children and 32 MiB; 4 MiB for a {@code multi}. If exceeded: {@code QuotaExceeded}.
 * <li>watches of a member: an eighth of the heap at about 400 bytes each, half of that for one connection. If exceeded:
 *     {@code QuotaExceeded}; at a reconnect the connection is closed.
 * <li>requests under way: 512 of a connection, and the caller's share. If exceeded: further ones wait.
 * <li>sessions: each connection counts as a stream; 20,000 living sessions that began at one member. If exceeded: the
 *     connection is closed.
 * </ul>
 *
 * <h2>Four-letter commands</h2>
 *
 * <p>They carry no credentials, and {@code stat} lists no clients. What they show depends on the caller:
 * <ul>
 * <li>any: version, mode, latency, packets and outstanding requests; from the leader also {@code zk_followers},
 *     {@code zk_learners} and {@code zk_synced_followers}
 * <li>one whose address or certificate may read all znodes: also the zxid, uptime, Java and OS versions, and counts of
 *     connections, znodes, watches, bytes and file descriptors
 * </ul>
 */
@NullMarked
package dev.roster.server.protocol.zookeeper;

import org.jspecify.annotations.NullMarked;
