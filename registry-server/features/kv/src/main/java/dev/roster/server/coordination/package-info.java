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
 *
 * <p>Limits: see {@link dev.roster.server.coordination.ObjectName} and {@link dev.roster.server.coordination.ClaimId}
 * for names; {@link dev.roster.server.coordination.Claims#MAX_CLAIMS} claims per name,
 * {@link dev.roster.server.coordination.Sessions#MAX_SESSIONS} sessions per namespace,
 * {@link dev.roster.server.coordination.ClaimWaiters#MAX_WAITING} waiting requests per member.
 *
 * <p>Unlike Consul's locks, these need no lock delay: claims are ordered and fenced. Unlike with etcd's and Curator's
 * recipes, the server keeps the queue, so a plain HTTP request can wait for a lock, and a barrier opens or breaks for
 * all parties alike.
 *
 * <h2>Design</h2>
 *
 * <p>The client names its claim, so a repeated request keeps its place, and a claim can be withdrawn even if its
 * response was lost. A request waits up to 25 s. A lock's waiter watches only its own claim and the one before, so a
 * release wakes one waiter. The client counts a session's TTL from when it sent its last acknowledged keep-alive, so it
 * notices a loss before the server does.
 *
 * <p>A barrier is broken when it is not open and has fewer arrival keys than it counted, which needs no write. It is
 * used once, so every response is final.
 *
 * <p>These alternatives were rejected:
 * <ul>
 * <li>A lock as one compare-and-set key has no order, so slow clients starve.
 * <li>A session per lock multiplies keep-alives, and releases a dead program's locks one by one.
 * <li>A counter as the fencing token adds a contended key.
 * <li>A TTL per claim could not be told from a lost lock.
 * <li>In a cyclic barrier, a late or restarted party would wait alone in the next round. A deadline is needless, since
 *     sessions reveal dead parties.
 * <li>Locks in the state machine would need new commands for what transactions already express.
 * <li>Asking whether a lock is still held gives a response that is stale on arrival.
 * </ul>
 *
 * <p>A large request at the head of a semaphore blocks smaller ones, which is the price of fairness. Self-preservation
 * can release a dead holder's locks later, but never earlier.
 */
@NullMarked
package dev.roster.server.coordination;

import org.jspecify.annotations.NullMarked;
