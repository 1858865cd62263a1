/**
 * The key-value store for clients, organized in {@linkplain dev.roster.server.kv.Tree trees}, with grants, limits and
 * quotas.
 *
 * <p>{@link dev.roster.server.kv.Keys}, {@link dev.roster.server.kv.KeyLeases}, {@link dev.roster.server.kv.KeyWatches}
 * and {@link dev.roster.server.kv.KeyElections} offer the model of etcd v3. {@link dev.roster.server.kv.KeyEdits} and
 * {@link dev.roster.server.kv.KeyBrowser} add operations for users and scripts. All use the store's value types, with
 * keys that are relative to a tree, and know no protocol.
 *
 * <p>They are thread-safe, and no method that returns a future blocks. A failure that is known at once is thrown;
 * others fail the future. The audit context has to be bound during the call only.
 */
@NullMarked
package dev.roster.server.kv;

import org.jspecify.annotations.NullMarked;
