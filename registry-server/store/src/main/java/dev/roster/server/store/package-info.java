/**
 * The API of the replicated store: an ordered key space with revisions, transactions, leases and watches, modeled on
 * etcd v3.
 *
 * <p>Features use {@link dev.roster.server.store.Store}: they read a {@link dev.roster.server.store.ReadView}, commit a
 * {@link dev.roster.server.store.Txn} and watch ranges of keys. How the keys are kept is in {@code store.state}, their
 * bytes in the log in {@code store.codec}, how members agree in {@code store.raft}. Nothing here depends on services,
 * configurations, HTTP, Spring or Atomix.
 */
@NullMarked
package dev.roster.server.store;

import org.jspecify.annotations.NullMarked;
