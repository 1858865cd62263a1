/**
 * The store's state: a pure state machine over an ordered key space with its history, its leases and its watches.
 *
 * <p>State changes only while a {@link dev.roster.server.store.Command} is applied, in the order of the log, with the
 * time that came with the log entry, so that every replica holds the same bytes. It reads no clock, uses no randomness,
 * starts no thread and does no I/O. Engines implement {@link dev.roster.server.store.state.Replicator} and drive a
 * {@link dev.roster.server.store.state.StateMachine}; features never see this package.
 *
 * <h2>Versions and readers</h2>
 *
 * <p>Single keys are found by hash, and ranges in a skip list. A read checks that its revision is still kept after it
 * has read; two fences in {@code Contents} ensure that a reader who met pruned data also sees the new limit. Each
 * command prunes 64 changes, and more in proportion to what it stores, so a large compaction blocks nothing.
 *
 * <p>Persistent trees would make snapshots free, but each write would copy about half a kilobyte into the history. A
 * chain keeps 148 bytes. Long values are split into pieces of 128 KiB, because G1 gives large arrays whole regions,
 * which would double the size of a 530 KB document.
 *
 * <h2>Images and backups</h2>
 *
 * <p>Creating an image only notes the current and oldest revision and copies the list of leases. It is written later:
 * first the state at the oldest revision, then the changes since. Until then it holds back pruning, and that history
 * counts toward the state's size. An unwritten image is held weakly.
 *
 * <p>During a restore two states are in memory. They share equal values, and the old one's history is dropped first. A
 * backup is first stored below a prefix by ordinary transactions; {@code Restore} then makes every replica check and
 * load it, while other commands wait. Keys keep their versions and revisions. A marker key records what was restored,
 * so members that were all given the same file restore it once.
 *
 * <h2>Watches</h2>
 *
 * <p>The dispatcher finds watches in an interval treap. A watch delivers each revision in one call, and yields after
 * delivering 128 revisions or scanning 16,384. Over a long stretch with few keys it reads by key instead. After
 * {@code close} returns, its listener is no longer called.
 *
 * <p>No change is missed: a watch enters the index before it first reads the current revision, the dispatcher marks
 * before it advances, and a watch reads the current revision after it has taken its mark. So each change is either seen
 * by the watch or marked later.
 */
@NullMarked
package dev.roster.server.store.state;
import org.jspecify.annotations.NullMarked;
