/**
 * The versioned binary form of commands, batches and results, and the machine that applies batches exactly once.
 *
 * <p>{@link dev.roster.server.store.codec.CommandCodec} turns commands into the bytes of a log entry and back;
 * {@link dev.roster.server.store.codec.BatchMachine} applies such an entry to a
 * {@link dev.roster.server.store.state.StateMachine} and remembers its outcomes for a retry. Every form begins with its
 * kind, a checksum and a version; unknown or corrupt input is rejected. Released formats stay readable: golden files
 * guard them.
 *
 * <p>It depends only on the public types of the store: no engine, no clock, no files.
 *
 * <p>When a bound evicts a batch's outcomes, the batch is still known and is not applied again. A proposer is forgotten
 * only after 1,024 others have proposed. Corrupt input is reported with its offset, and no length is used to allocate
 * memory before it is checked.
 */
@NullMarked
package dev.roster.server.store.codec;

import org.jspecify.annotations.NullMarked;
