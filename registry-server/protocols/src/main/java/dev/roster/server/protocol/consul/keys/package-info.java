/**
 * Consul's keys, sessions and transactions by HTTP. Their rules are in {@code kv.consul}.
 *
 * <h2>Reads and indexes</h2>
 *
 * <p>A read without {@code stale} waits for an election, and returns 500 if no leader emerges. Every {@code GET} can
 * wait, with {@code index} and {@code wait}. The index of a key or prefix is the revision of its last change or
 * deletion, and is the same on all members. A write that changes nothing leaves it as it is. Two things move it
 * otherwise:
 * <ul>
 * <li>Beyond 4,096 deleted keys or prefixes, close neighbours are remembered by the prefix that they share. The index
 *     rises there once.
 * <li>A restore brings back the indexes of the backup in entries, and raises the index of every query.
 * </ul>
 *
 * <h2>Sessions</h2>
 *
 * <p>When a session ends, its keys are released, or deleted if its {@code Behavior} says so. The lock delay gives the
 * old holder time to notice. It is clamped to 1 to 60 s unless it is 0, and a {@code release} has none. A full store
 * cannot record a delay, so a session with locks ends only when there is room.
 *
 * <p>A new leader restarts every TTL and lock delay. It evaluates checks five times a second, for 1,000 sessions at a
 * time, so a session can outlive a very short failure. A holder learns of a lost lock by waiting on its key. If its
 * member is cut off from the others, that wait ends with 500.
 *
 * <h2>Rights</h2>
 *
 * <p>The grants that an application has by its name cover no keys.
 * <ul>
 * <li>create a session: {@code application} on any key
 * <li>renew it, lock with it, destroy it: being the user who created it, or {@code application} on all keys. Destroying
 *     also takes {@code application} on the keys that it holds
 * <li>read a session by its id: {@code reader} on any key
 * <li>list the sessions of others: {@code reader} on all keys
 * </ul>
 */
@NullMarked
package dev.roster.server.protocol.consul.keys;

import org.jspecify.annotations.NullMarked;
