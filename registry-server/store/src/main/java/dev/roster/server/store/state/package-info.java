/**
 * The store's state: a pure state machine over an ordered key space with its history, its leases and its watches.
 *
 * <p>State changes only while a {@link dev.roster.server.store.Command} is applied, in the order of the log, with the
 * time that came with the log entry, so that every replica holds the same bytes. It reads no clock, uses no randomness,
 * starts no thread and does no I/O. Engines implement {@link dev.roster.server.store.state.Replicator} and drive a
 * {@link dev.roster.server.store.state.StateMachine}; features never see this package.
 */
@NullMarked
package dev.roster.server.store.state;

import org.jspecify.annotations.NullMarked;
