/**
 * Runs the unchanged classes of Roster and Atomix on one thread, in virtual time, with all randomness from one seed. A test
 * marked {@link dev.roster.server.store.raft.simulation.Simulated} replays exactly, and a minute of it takes a fraction of a
 * second.
 */
package dev.roster.server.store.raft.simulation;
