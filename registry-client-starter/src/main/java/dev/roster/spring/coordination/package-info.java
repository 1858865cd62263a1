/**
 * Coordination with Roster: locks with fencing tokens, leadership, semaphores, barriers, counters, queues.
 *
 * <p>Offers {@link dev.roster.spring.coordination.Coordination}, {@link dev.roster.spring.coordination.LeaderOnly} and events of
 * leadership, and a {@code LockRegistry} where the application has Spring Integration. Settings are {@code roster.coordination.*}.
 * All that one application holds is held by one session, which is opened when it is needed. Must not know HTTP nor JSON: that
 * is the client's.
 *
 * <p>After a session is lost, the next use opens another. {@code tryLock} throws if Roster is unreachable, and only
 * {@code unlock()} notices that an operator has broken a lock. The {@code LockRegistry} maps a key that is not a valid
 * name by its SHA-256; its locks are no {@code DistributedLock}, since they have no TTL of their own. Leadership events
 * are published on the election's thread, and the application resigns before anything else stops.
 */
@NullMarked
package dev.roster.spring.coordination;

import org.jspecify.annotations.NullMarked;
