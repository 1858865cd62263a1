/**
 * The {@link dev.roster.server.store.state.Replicator} on Atomix Raft 3.1.12, with a guard around each of its known
 * defects.
 *
 * <p>Atomix orders and stores log entries and elects leaders. The meaning of entries, the batching, retry and
 * completion of writes, and the timing and content of snapshots are Roster's. One log entry is one
 * {@link dev.roster.server.store.codec.BatchMachine.Batch}. Guards and the defects they cover:
 * {@link dev.roster.server.store.raft.consensus.DurableRaftContext} (synced commits and votes),
 * {@link dev.roster.server.store.raft.consensus.GuardedProtocol} (synced appends, which entries and candidates are accepted),
 * {@link dev.roster.server.store.raft.log.GuardedLogWriter} (truncated and failed writes),
 * {@link dev.roster.server.store.raft.log.LogInspection} (damaged logs), {@link dev.roster.server.store.raft.compaction.SnapshotTaker}
 * and {@link dev.roster.server.store.raft.snapshot.SnapshotSeal} (snapshots),
 * {@link dev.roster.server.store.raft.disk.NonVotingRecovery} (lost disks), {@link dev.roster.server.store.raft.proposal.Proposer}
 * (bounded batches, deadlines, exactly-once over retries).
 *
 * <p>This package has the settings, results and errors that its subpackages share. Those are listed in
 * {@code docs/internals/replication.md}. None may know what the keys mean, nor Spring, nor HTTP.
 *
 * <h2>Design</h2>
 *
 * <p>Atomix was a given. Its sources are neither changed nor copied: it is extended, wrapped or checked from outside.
 * Its transport deserializes with Kryo, so beyond loopback members only speak mutual TLS.
 *
 * <p>Snapshots are written in Atomix's layout, so that Atomix still restores its sessions from them. That layout ends at
 * 2 GiB, so from data version 6 on it holds only a {@code SnapshotManifest}, and members pull the state file.
 *
 * <p>A member that has lost its disk keeps its name. A random identity per disk would also be safe, but needs a quorum
 * and a decision that the old disk is gone, and configured names would no longer be identities. Losing two of three
 * members at once needs a backup or {@code force-new-cluster}. That command restores the survivor's state into an empty
 * engine with a new cluster id; the file {@code left} names the old cluster, so that {@code OutsiderWatch} ignores it.
 *
 * <h2>Details</h2>
 * <ul>
 * <li>A single member sends one batch at a time, and needs no read barrier. A new lease waits for the command that uses
 *     it, so both share an entry. The resend timeout is 2 s, and doubles up to 8 s.
 * <li>Reads go through the log during elections, once after a resent batch, and while this member has commands in flight.
 * <li>A lease whose expiry was proposed is never renewed, even if that outcome is unknown. An unknown lease is looked
 *     up again after the barrier, since another member may have acknowledged its grant.
 * <li>A snapshot is written to a draft file, synced every 4 MiB, and retried 30 s after a failure. Two old log files
 *     are kept for members that were briefly down. Others get a snapshot, and discard their log
 *     unless it has the snapshot's last entry.
 * <li>A member without entries that remembers a vote has lost nothing.
 * <li>The last member list in the log counts, committed or not. If its entry is truncated, the previous list returns.
 *     Only a committed list tells a member that it was removed. The leader also sends the last committed list, since a
 *     snapshot has none.
 * <li>A candidate that is not a voter on the list is ignored, unless its log goes beyond the list. Then the list is
 *     outdated, and a learner votes too.
 * <li>A reachable member removes itself, after it has stopped serving and applied its own writes. Members that are
 *     recovering lost data do not count as reachable when another is removed.
 * <li>A member with an uncommitted change needs a majority of the new list. A learner that was being promoted may not
 *     help: it denies its vote if it has entries of a later leader, and cannot campaign.
 * </ul>
 *
 * <h2>Defects of Atomix and their guards</h2>
 *
 * <p>Tests whose names begin with {@code stockAtomix} pass because Atomix does the wrong thing; if one fails with
 * another Atomix, its guard can go. The other tests show that the guard works. † marks defects that were only read in
 * the sources, or need a failing disk. Z and a number name the issue in {@code camunda/camunda}, which maintains a fork
 * of this Raft.
 *
 * <h3>The log on disk</h3>
 * <ul>
 * <li>never syncs the log: {@code withFlushOnCommit} has no effect. Guard: {@code DurableRaftContext} syncs before it
 *     commits. Tests: {@code DiskSyncTest}, {@code SyncTraceIT}.
 * <li>followers answer before they have synced. Guard: {@code FollowerGuard}. Tests: {@code DiskSyncTest},
 *     {@code SyncTraceIT}.
 * <li>never syncs the name of a new log file. Guard: {@code LogGuard.sync} syncs the directory. Tests:
 *     {@code DiskSyncTest}.
 * <li>drops all files behind a damaged one; takes a damaged end for the end; does not start with a file that was never
 *     written. Guard: {@code LogInspection}, {@code HighWaterMark}. Tests: {@code LogInspectionTest},
 *     {@code HighWaterMarkTest}.
 * <li>storage level {@code MAPPED} brings entries back that were cut off. Guard: level {@code DISK}, files of 16 MiB.
 *     Tests: {@code GuardedLogWriterTest}.
 * <li>level {@code DISK} erases a fixed length behind a cut: later entries can come back, and it writes past the end of
 *     the file. Guard: {@code GuardedLogWriter} erases all that follows. Tests: {@code GuardedLogWriterTest}.
 * <li>a full disk takes a part of an entry, which is acknowledged †. Guard: {@code GuardedLogWriter} looks how much was
 *     written. Tests: {@code GuardedLogWriterTest}, {@code FullDiskIT}.
 * <li>continues after a write or a cut that failed half way, and appends where no reader gets to †. Guard:
 *     {@code GuardedLogWriter} stops the member. Tests: {@code GuardedLogWriterTest}.
 * <li>readers continue with entries that were cut off: a member applies what was never committed, or stops applying.
 *     Guard: {@code MemberLogReader}. Tests: {@code GuardedLogWriterTest}, {@code MemberLogReaderTest}.
 * <li>after a failed read, never applies an entry again. Guard: {@code MemberLog} stops the member. Tests:
 * {@code DiskErrorSweepTest}.
 * <li>readers forget the entry before the first one of a file, so a new leader sends whole snapshots. Guard:
 *     {@code MemberLogReader}. Tests: {@code MemberLogReaderTest}.
 * <li>readers leave files open, each with a buffer of 5 MB. Guard: {@code MemberLogReader}, {@code MemberLog}. Tests:
 *     {@code MemberLogReaderTest}.
 * <li>reads 5 MB for each entry and follower to see that there is no other; followers learn of a commit with the next
 *     heartbeat †. Guard: {@code LogTail}, {@code MemberLogReader}, {@code CommitNotices}. Tests:
 *     {@code MemberLogReaderTest}, {@code CommitNoticesTest}.
 * <li>reads the rest of a file again for each entry near its end, and seeks by decoding from its start. That stalls a
 *     leader or a restart for many seconds. Guard: {@code SegmentFile}, {@code MemberLog}. Tests: {@code LogReadCostTest}.
 * <li>an interrupt closes files that others use, and Atomix interrupts its threads when it stops. Guard:
 *     {@code RaftNode.close} waits for what is under way. Tests: {@code MemberLogReaderTest},
 *     {@code AtomixReplicatorTest}.
 * <li>never answers when an entry is larger than the maximum. Guard: {@code Proposer} rejects commands above 2.3 MB and
 *     bounds batches. Tests: {@code GuardedProtocolTest}, {@code ProposerTest}.
 * <li>uses another member's directory, or one of another version, as its own †. Guard: {@code MemberDirectory}. Tests:
 *     {@code MemberDirectoryTest}.
 * </ul>
 *
 * <h3>Snapshots</h3>
 * <ul>
 * <li>serves an old or empty state when a snapshot is damaged, cut short or gone. Guard: {@code SnapshotSeal},
 *     {@code SnapshotInspection}; {@code StoreService} stops the member. Tests: {@code StockSnapshotTest},
 *     {@code StoreServiceTest}, {@code SnapshotSealTest}, {@code DamagedDataTest}.
 * <li>counts a snapshot that it cannot open or read as installed, and applies later entries to the old state. Guard:
 * {@code ApplyGuard}, {@code GuardedSnapshot}. Tests: {@code DiskErrorSweepTest}.
 * <li>takes a snapshot for whole whose writing failed, or never takes one again. Guard: {@code SnapshotTaker};
 *     {@code MemberLog} keeps Atomix from taking any. Tests: {@code StockSnapshotTest}, {@code SnapshotTakerTest},
 *     {@code SyncedSnapshotStoreTest}.
 * <li>takes none above 500 commands in five seconds until the disk is nearly full. Guard: {@code SnapshotTaker} goes by
 *     the size of the log alone. Tests: {@code StockSnapshotTest}, {@code ConcurrentSnapshotTest}.
 * <li>stops applying while it gathers a snapshot on the heap. Guard: {@code SnapshotTaker} notes the state, another
 *     thread writes it to a file. Tests: {@code StockSnapshotTest}, {@code ConcurrentSnapshotTest}.
 * <li>makes a new service for each snapshot that it installs, so readers keep the old state. Guard:
 *     {@code StoreService} is a shell around the member's one state machine. Tests: {@code StockSnapshotTest},
 *     {@code StoreServiceTest}, {@code WatchHubTest}.
 * <li>installs a member's own snapshot, and writes wait for that. Guard: {@code SyncedSnapshotStore} hides it from the
 *     thread that applies. Tests: {@code StockSnapshotTest}, {@code SyncedSnapshotStoreTest}.
 * <li>counts the entries of a snapshot as applied before it is installed: a member is ready with an older state, and
 *     could write that over the snapshot. Guard: {@code DurableRaftContext.hasCaughtUp}, {@code SnapshotTaker}. Tests:
 *     {@code UninstalledSnapshotTest}.
 * <li>keeps only the last piece of a snapshot that is sent in pieces; deletes the one before too early. Guard:
 *     {@code SnapshotDraft}, {@code SyncedSnapshotStore}. Tests: {@code SyncedSnapshotStoreTest}.
 * <li>two snapshots of the same entry share a file, and lose it †. Guard: {@code SyncedSnapshotStore} gives each draft
 *     a file of its own. Tests: {@code SyncedSnapshotStoreTest}.
 * <li>never sends the same snapshot twice, so a member that loses its data twice gets nothing †. Guard:
 *     {@code ReplicationGuard}. Tests: {@code SnapshotTakerTest}, {@code DamageIT}.
 * <li>sends the snapshot to every member that is behind it, though the log has the entries. Guard:
 *     {@code ReplicationGuard}. Tests: {@code ReplicationFaultsTest}.
 * <li>starts a snapshot over when one piece is lost (Z 11496). Guard: {@code ReplicationGuard} tries a piece three
 *     times. Tests: {@code ReplicationFaultsTest}.
 * <li>joins the pieces of two leaders' snapshots of the same entry (Z 8381). Guard: {@code FollowerGuard}. Tests:
 *     {@code ReplicationFaultsTest}.
 * <li>keeps uncommitted entries that conflict with a received snapshot (Z 4451). Guard:
 *     {@code DurableRaftContext.beginLogBehindSnapshot}. Tests: {@code ReplicationFaultsTest}.
 * <li>installs a received snapshot only with the next entry, so a member of an idle cluster keeps its old state. Guard:
 *     {@code AtomixReplicator} writes an empty entry. Tests: {@code ReplicationFaultsTest}.
 * <li>an exception silently ends a task that repeats †. Guard: {@code SnapshotTaker.check} continues. Tests:
 *     {@code ConcurrentSnapshotTest}.
 * </ul>
 *
 * <h3>Replication</h3>
 * <ul>
 * <li>a response to an earlier leadership keeps a re-elected leader from ever sending to that follower. Guard:
 *     {@code ReplicationGuard} drops it. Tests: {@code ReplicationFaultsTest}.
 * <li>commits only on a response to entries: when the first is lost, a restarted cluster never commits (Z 8324). Guard:
 *     {@code ReplicationGuard} sends them again. Tests: {@code ReplicationFaultsTest}.
 * <li>backs off from an unreachable member for up to a minute, and then sends only heartbeats, which a member without
 *     data cannot answer (Z 43947). Guard: {@code ReplicationGuard} does not back off; {@code FollowerGuard} adopts the
 *     term first. Tests: {@code ReplicationFaultsTest}.
 * <li>a member without a vote gets entries only with heartbeats, and ignores those after the committed one. Guard, for
 *     read replicas: {@code CommitNotices}, {@code FollowerGuard}. Tests: {@code ReadReplicaTest}.
 * <li>a member that gets no entries goes on naming its leader; a learner never forgets one. Guard: {@code StallWatch}
 *     makes it not ready. Tests: {@code StallWatchTest}, {@code StalledMemberTest}.
 * </ul>
 *
 * <h3>Votes, terms and leaders</h3>
 * <ul>
 * <li>forgets its vote once there is a leader: two leaders in one term. Guard: {@code VoteLedger}, synced before the
 *     vote leaves. Tests: {@code DurableRaftContextTest}, {@code VoteLedgerTest}.
 * <li>a term or vote that can't be written silently ends the election timer †. Guard: {@code DurableRaftContext} stops
 *     the member. Tests: {@code PlayedLeaderTest}.
 * <li>goes on with a half-written member list in its file, and then follows no new leader. Guard:
 *     {@code DurableRaftContext} stops the member. Tests: {@code DiskErrorSweepTest}.
 * <li>a leader that has compacted the entry before sends its term as 0. Followers take that for "nothing before", and
 *     commit wrong entries, drop their log or leave a gap. Guard: {@code AppendAdmission}, {@code GuardedLogWriter}.
 *     Tests: {@code GuardedProtocolTest}, {@code GuardedLogWriterTest}, {@code AppendAdmissionTest}.
 * <li>with an empty log behind a snapshot, a member votes for any candidate. Guard: {@code ElectionGuard} takes index
 *     and term from the snapshot's seal. Tests: {@code GuardedProtocolTest}.
 * <li>a last log file without entries hides the others from a vote, and gets entries of any index appended. Guard: {@code LogInspection} removes it. Tests:
 *     {@code LogInspectionTest}.
 * <li>a deposed leader takes over the new leader's term and leads on in it: entries of two leaders can't be told apart.
 *     Guard: {@code FollowerGuard} has it step down first. Tests: {@code DeposedLeaderTest}.
 * <li>linearizable queries don't wait for the new leader's first entry: stale responses. Guard: {@code ReadIndex} names
 *     a batch of the leader's own term. Tests: {@code ReadIndexTest}, {@code NewLeaderReadTest},
 *     {@code AtomixReplicatorContractTest}.
 * <li>a follower that has not caught up stops its election timer. Guard:
 *     {@code DurableRaftContext.getFirstCommitIndex}. Tests: {@code ElectionFaultsTest}.
 * <li>its failure detector starts a second election timer, which no heartbeat resets. Guard:
 *     {@code MembershipWithoutEvents}. Tests: {@code ElectionFaultsTest}.
 * <li>requests of an earlier term reset the election timer (Z 4219). Guard: {@code FollowerGuard}. Tests:
 *     {@code ElectionFaultsTest}.
 * <li>a member that the leader cannot reach deposes it (Z 7175). Guard: {@code ElectionGuard} rejects polls while the
 *     leader is heard. Tests: {@code ElectionFaultsTest}.
 * <li>a candidate that is cut off raises its term without end (Z 11665). Guard: {@code ElectionGuard}. Tests:
 *     {@code ElectionFaultsTest}.
 * <li>a candidate gives up before slow disks have stored a vote. Guard: {@code ElectionTiming}. Tests:
 * {@code PartialFailuresTest}.
 * <li>a leader that nobody can call goes on leading. Guard: {@code LeaderCallers}. Tests: {@code PartialFailuresTest}.
 * <li>the term goes back to 0 when its file is lost (Z 14509). Guard: {@code DurableRaftContext} takes that of the last
 *     vote, entry or snapshot. Tests: {@code ElectionFaultsTest}.
 * <li>steps down for a successor that lacks entries, and loses the election (Z 58909). Guard:
 *     {@code LeadershipTransfer}. Tests: {@code ElectionFaultsTest}.
 * <li>leadership can't be handed over: the request has no serializer. Guard: {@code RaftNode} registers it. Tests:
 *     {@code MemberTransportTest}, {@code MembershipTest}.
 * </ul>
 *
 * <h3>Membership and lost data</h3>
 * <ul>
 * <li>a member without its disk votes and counts as if it had never had anything, so acknowledged writes are lost (by
 *     design: Raft takes the disk for granted). Guard: {@code Bootstrap}, {@code NonVotingRecovery},
 *     {@code ElectionGuard}, {@code FollowerGuard}. Tests: {@code LostDataTest}, {@code PlayedLeaderTest},
 *     {@code MembershipFaultsTest}.
 * <li>after a restart, and before a snapshot, a leader may replace committed entries (by design, as above). Guard:
 * {@code CommittedHistory}, {@code LostEntries}. Tests: {@code DivergenceTest}.
 * <li>a leader does not tell such a member who takes part †. Guard: {@code ReplicationGuard}. Tests:
 *     {@code PlayedFollowersTest}.
 * <li>stores a list of members only when it is committed, does not sync it, and never takes it back †. Guard:
 * {@code ConfigurationLedger}, written after the entry is synced. Tests: {@code ConfigurationLedgerTest}, {@code PlayedLeaderTest},
 *     {@code MembershipTest}.
 * <li>leaders step down for the term of a removed member or a learner; a list from an old leader is taken; any peer may
 *     join. Guard: {@code ElectionGuard}, {@code FollowerGuard}, {@code GuardedProtocol}. Tests:
 *     {@code GuardedProtocolTest}, {@code MembershipTest}.
 * <li>two changes at once both start from the old list: two majorities. Guard: {@code Membership}. Tests:
 *     {@code MembershipFaultsTest}.
 * <li>a learner erases its log at every start. Guard: {@code DurableRaftContext.transition}. Tests:
 *     {@code MembershipFaultsTest}, {@code MembershipTest}.
 * <li>loads a list that was rolled back from its file again in the next term (Z 57393). Guard:
 *     {@code ActiveConfiguration}. Tests: {@code MembershipFaultsTest}.
 * <li>sends an uncommitted list, and a member that got a snapshot has none to return to. Guard:
 *     {@code ActiveConfiguration.listFor}. Tests: {@code MembershipFaultsTest}.
 * <li>a member with an outdated list rejects its vote, so that a majority has no leader (Z 57388). Guard:
 *     {@code ElectionGuard}. Tests: {@code MembershipFaultsTest}.
 * <li>a leader that takes itself out continues and counts its own vote †. Guard: {@code MembershipRelay} hands over
 *     first. Tests: {@code MembershipTest}.
 * <li>members of two clusters mix when an address is wrong, and the longer log wins (by design: a cluster is its name).
 *     Guard: {@code ClusterScope}, {@code ClusterIdentity}, {@code OutsiderWatch}. Tests: {@code MembershipTest}.
 * </ul>
 *
 * <h3>Messages and sessions</h3>
 * <ul>
 * <li>a connection that ends or falls silent before its handshake blocks two members forever. Guard:
 *     {@code GuardedMessaging} gives it up when it ends, or after 3 to 12 s. Tests: {@code GuardedMessagingTest},
 *     {@code FaultsIT}.
 * <li>a client stays with a dead member behind which something resets connections †. Guard: {@code GuardedMessaging}
 *     makes it go to the next one. Tests: {@code GuardedMessagingTest}, {@code LeaderKillsIT}.
 * <li>a client waits 5 s for each vanished node that it tries. Guard: {@code LeaderRouting}. Tests:
 *     {@code ElectionFaultsTest}, {@code PodFaultsIT}.
 * <li>connects to itself when a name does not resolve. Guard: {@code GuardedMessaging} opens the connections. Tests:
 *     {@code MemberConnectionTest}, {@code PodFaultsIT}.
 * <li>resolves names on the Raft thread and on event loops (Z 13722). Guard: {@code NameLookup}, {@code SenderHeader}.
 *     Tests: {@code GuardedMessagingTest}, {@code MemberConnectionTest}.
 * <li>does TLS handshakes on the event loops, so that new members delay the heartbeats. Guard: {@code TlsHandshakes}:
 *     one thread, newest first. Tests: {@code TlsHandshakesTest}, {@code JoinTokenConnectionTest}, {@code PodSoakIT}.
 * <li>takes whatever answers at an address for the member (Z 12305). Guard: {@code PeerVerifier} checks a
 *     {@code MemberIdentity} before use and every second. Tests: {@code PeerVerifierTest},
 *     {@code MemberConnectionTest}.
 * <li>keeps connections to a vanished node for 15 minutes, idle ones for hours (Z 25615). Guard:
 *     {@code PeerConnections} closes them after 5 s, {@code AcceptedConnections} after 60 s. Tests:
 *     {@code PeerConnectionsTest}, {@code MemberConnectionTest}, {@code PodFaultsIT}.
 * <li>keeps the old address of a member that restarts at another one. Guard: {@code MemberTransport} drops it. Tests:
 *     {@code MemberIdentityTest}.
 * <li>does not start while its own name does not resolve. Guard: {@code MemberTransport} has no broadcast service.
 *     Tests: {@code MemberConnectionTest}, {@code PodFaultsIT}.
 * <li>two threads raise a session's request number without a lock; now and then a request is lost, and all later ones
 *     wait for it. Guard: {@code SequencedSession}. Tests: {@code SequencedSessionTest}.
 * <li>a session may hang forever after a failover. Guard: {@code Proposer}: another session after 2 to 8 s, a response
 *     after 8 s. Tests: {@code ProposerTest}, {@code ClusterIT}.
 * <li>listens on all interfaces, and by UDP beside TLS. Guard: {@code MemberTransport}: one interface, no UDP, mutual
 *     TLS; {@code LocalMessaging}: no port for a member on its own. Tests: {@code MemberTransportTest}.
 * <li>deserializes with Kryo what any peer sends. Guard: mutual TLS; only registered classes; our commands are bytes to
 *     Kryo. Tests: {@code MemberTransportTest}, {@code JoinTokenConnectionTest}.
 * </ul>
 */
@NullMarked
package dev.roster.server.store.raft;

import org.jspecify.annotations.NullMarked;
