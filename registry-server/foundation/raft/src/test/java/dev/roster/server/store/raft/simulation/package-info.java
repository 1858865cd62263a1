/**
 * Runs the unchanged classes of Roster and Atomix on one thread, in virtual time, with all randomness from one seed. A test
 * marked {@link dev.roster.server.store.raft.simulation.Simulated} replays exactly, and a minute of it takes a fraction of a
 * second.
 *
 * <h2>Faults and checks</h2>
 * <ul>
 * <li>{@code RandomFaults}: 36 overlapping faults for each seed: partitions, lost and late messages, pauses,
 * slow, hung and failing disks, power failures, kills, restarts, a lost disk or term file. The first message of an election, a change or a snapshot piece
 *     may trigger one more
 * <li>{@code RandomOperator}: meanwhile adds, promotes and removes members, transfers leadership and has the log
 *     compacted
 * <li>{@code RaftInvariants}: checks after each task: one leader in a term, log matching, no committed entry changed or
 *     dropped, one change of membership at a time, and that a member's term and list agree with its log and snapshot
 * <li>{@code StateChecks}: checks that members have the same state after the same entry, and raise no false alarm
 * <li>{@code ElectionChecks}: checks that there is an election when one is needed, and none otherwise
 * <li>{@code ProgressChecks}: checks the members that are connected to the leader while others have faults: each
 *     catches up within 3 s, and with a majority their calls end within 1.5 s
 * <li>{@code SimulatedClients}: checks that reads and writes are linearizable, and that every replica has each
 *     acknowledged write at its revision
 * </ul>
 *
 * <p>A bare majority has to take a write within 20 election timeouts. So has every member when the faults end, and all
 * must then have the same state and list of members. The regular build runs seeds 1 to 4, and the long tier 1 to 100.
 * {@code -Droster.simulation.log=DEBUG} shows more.
 *
 * <h2>Sensitivity</h2>
 *
 * <p>Each guard below was taken out in turn, and seeds were run from 1 on until one failed with that defect, 60 at
 * most. The numbers change with any change to the engine or the faults; they show the order of magnitude.
 * <ul>
 * <li>{@code ReplicationGuard}: no back-off 2, resend 7, no needless snapshot 8, retry of a piece 21, stale response 26
 * <li>{@code FollowerGuard}: adopts the term first 2, conflicting log 8
 * <li>{@code ElectionGuard}: limit of a candidacy 1, rejects polls while the leader is heard 8, vote with an outdated
 *     list 48
 * <li>{@code DurableRaftContext}: a learner's log 3, election timer 10, term from the log 10, a learner forgets a
 *     silent leader 44
 * <li>{@code ActiveConfiguration}: sends the committed list 1
 * <li>{@code LeaderRouting}, {@code Membership}, {@code Bootstrap}: routing 2, one change at a time 12, committed
 *     admission 14
 * <li>{@code MembershipWithoutEvents}, {@code AtomixReplicator}, {@code LeadershipTransfer}: second timer 38, entry
 *     after a snapshot 43, successor catches up 50
 * </ul>
 *
 * <p>60 seeds do not find the following. For each, a scenario fails without the guard.
 * <ul>
 * <li>{@code ElectionFaultsTest}: requests of an earlier term leave the timer alone; a candidate among two voters polls
 *     again; a leader steps down for a poll of a later term; commands wait during a transfer; term from the snapshot
 * <li>{@code MembershipFaultsTest}: a rolled-back list stays so; the list precedes a snapshot; a member answers its own
 *     request to join; a learner does not campaign, and is not promoted without entries; a member without data abstains
 *     if it is a voter, and stops if it was removed
 * <li>{@code ReplicationFaultsTest}: pieces of an earlier leader are dropped
 * </ul>
 */
package dev.roster.server.store.raft.simulation;
