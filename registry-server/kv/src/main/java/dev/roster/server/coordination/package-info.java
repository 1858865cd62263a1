/**
 * Distributed coordination: locks, leader elections, semaphores, barriers, queues and counters.
 *
 * <p>The entry points are {@link dev.roster.server.coordination.Sessions},
 * {@link dev.roster.server.coordination.Claims} (for locks, elections and semaphore permits),
 * {@link dev.roster.server.coordination.Semaphores}, {@link dev.roster.server.coordination.Barriers},
 * {@link dev.roster.server.coordination.Counters} and {@link dev.roster.server.coordination.Queues}. No HTTP. The clock
 * only timestamps records: the store's leases decide whether a session is alive.
 *
 * <p>A session is a lease with a key. Everything it holds is a key attached to that lease, so all of it is released at
 * one revision when the lease ends. A claim is such a key. The claims on a name are queued by creation revision, and
 * those at the head that fit the limit are granted. That revision is the fencing token: the store assigns it, and it is
 * greater than that of every earlier claim.
 *
 * <p>Keys, below {@code coord/}:
 * <ul>
 * <li>{@code sessions/<namespace>/<id>} a session, attached to the lease whose number is its id;
 * <li>{@code locks/<namespace>/<name>!<claim>}, likewise {@code elections/} and {@code semaphores/}: a claim, attached
 * to the lease of its session;
 * <li>{@code semaphores/<namespace>/<name>!} how many permits there are;
 * <li>{@code counters/<namespace>/<name>} a counter;
 * <li>{@code queues/<namespace>/<name>!} a queue's capacity and last item number; with 19 digits appended, an item;
 * <li>{@code takings/<namespace>/<name>!<item>} attached to the lease of the session that has taken the item;
 * <li>{@code barriers/<namespace>/<name>} a barrier's number of parties and arrivals, and whether it is open;
 * <li>{@code arrivals/<namespace>/<name>!<arrival>} attached to the lease of the session that has arrived.
 * </ul>
 * </ul>
 *
 * <p>Limits: see {@link dev.roster.server.coordination.ObjectName} and {@link dev.roster.server.coordination.ClaimId}
 * for names; {@link dev.roster.server.coordination.Claims#MAX_CLAIMS} claims per name,
 * {@link dev.roster.server.coordination.Sessions#MAX_SESSIONS} sessions per namespace,
 * {@link dev.roster.server.coordination.ClaimWaiters#MAX_WAITING} waiting requests per member.
 */
@NullMarked
package dev.roster.server.coordination;

import org.jspecify.annotations.NullMarked;
