/**
 * The API of the replicated store: an ordered key space with revisions, transactions, leases and watches, modeled on
 * etcd v3.
 *
 * <p>Features use {@link dev.roster.server.store.Store}: they read a {@link dev.roster.server.store.ReadView}, commit a
 * {@link dev.roster.server.store.Txn} and watch ranges of keys. How the keys are kept is in {@code store.state}, their
 * bytes in the log in {@code store.codec}, how members agree in {@code store.raft}. Nothing here depends on services,
 * configurations, HTTP, Spring or Atomix.
 *
 * <h2>Why one store</h2>
 *
 * <p>Everything that features need can be expressed in this model, atomically and across features, and protocols with
 * the same model become thin edges. The cost is that each feature has a binary format to keep compatible, and that the
 * batches of one log limit the write rate.
 *
 * <h2>Limits and their reasons</h2>
 * <ul>
 * <li>{@code Key.MAX_BYTES}, {@code Value.MAX_BYTES}: 4 KiB, 2 MiB. Reason: names of every protocol; a 1 MiB document
 *     with its description, twice.
 * <li>{@code Txn.MAX_OPERATIONS}: 1,024, and as many compares. Reason: how long other commands may have to wait for
 *     one.
 * <li>{@code CommitParts.MAX_BYTES}, {@code MAX_OPERATIONS}: 48 MiB, 65,536, and as many compares. Reason: an import of
 *     32 MiB; others wait for 0.1 s.
 * <li>{@code Txn.MAX_DEPTH}: 8. Reason: no protocol needs more than two; the decoder's stack stays bounded.
 * <li>{@code RevokeLeases.MAX_LEASES}: 1,024. Reason: as for operations.
 * <li>{@code Batch.MAX_COMMANDS}: 1,024. Reason: larger batches were not faster.
 * <li>{@code HistoryLimits.DEFAULT}: 200,000 revisions, 128 MiB. Reason: three minutes of 1,000 writes a second; an
 *     eighth of a 1 GiB heap.
 * <li>{@code ClientTable}: 1,024 proposers; 64 batches and 4 MiB each, 64 MiB together. Reason: far beyond any retry.
 * </ul>
 *
 * <p>Granting a lease, or a deletion that finds nothing, creates no revision. A large transaction delays other commands
 * by about 10 ms for 2,000 items of two keys. The history keeps both its parts and their result, so an import counts
 * twice.
 *
 * <h2>Data versions</h2>
 *
 * <p>The agreed version is raised by a command, which older programs reject, as they do an image that contains it. So an
 * older member that joins later stops instead of misreading what follows. Each member also writes the number to its file
 * {@code member}, which every release checks before it opens anything else.
 *
 * <p>Atomix's member properties would not do, since others relay them and they may be stale. A key per member is wrong
 * after a downgrade, and an ordinary key would not keep older programs out.
 */
@NullMarked
package dev.roster.server.store;

import org.jspecify.annotations.NullMarked;
