/**
 * The {@link dev.roster.server.store.state.Replicator} on Atomix Raft 3.1.12, with a guard around each of its known
 * defects.
 *
 * <p>Atomix orders and stores log entries and elects leaders. The meaning of entries, the batching, retry and
 * completion of writes, and the timing and content of snapshots are Roster's. One log entry is one
 * {@link dev.roster.server.store.codec.BatchMachine.Batch}. Guards and the defects they cover:
 * {@link dev.roster.server.store.raft.DurableRaftContext} (synced commits and votes),
 * {@link dev.roster.server.store.raft.GuardedProtocol} (synced appends, which entries and candidates are accepted),
 * {@link dev.roster.server.store.raft.GuardedLogWriter} (truncated and failed writes),
 * {@link dev.roster.server.store.raft.LogInspection} (damaged logs), {@link dev.roster.server.store.raft.SnapshotTaker}
 * and {@link dev.roster.server.store.raft.SnapshotSeal} (snapshots),
 * {@link dev.roster.server.store.raft.NonVotingRecovery} (lost disks), {@link dev.roster.server.store.raft.Proposer}
 * (bounded batches, deadlines, exactly-once over retries).
 *
 * <p>It is the only package that may see Atomix. It must not know what the keys mean, nor Spring, nor HTTP.
 */
@NullMarked
package dev.roster.server.store.raft;

import org.jspecify.annotations.NullMarked;
