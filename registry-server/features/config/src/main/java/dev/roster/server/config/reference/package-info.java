/**
 * Roster's own secret store, the external ones that are bound to namespaces, and the polling that delivers their rotations. The syntax of references and their
 * rules for writes are in {@code config.secret}. The stores' protocols are behind
 * {@link dev.roster.server.config.reference.StoreClient}.
 *
 * <p>Keys, each followed by {@code /<namespace>/<store>}:
 * <ul>
 * <li>{@code config/secret-store}: the settings, with the encrypted credential
 * <li>{@code config/secret-store-state}: what fails; written only when that changes
 * <li>{@code config/secret-store-expiry}: when the credential expires
 * <li>{@code config/secret-store-versions}, and a path: when the newest known version of that secret was written
 * <li>{@code config/secret-store-refresh}: written to ask for a poll
 * <li>{@code config/secret-store-removed}: the namespace has had this store
 * </ul>
 * A secret of Roster's own store is at {@code config/own-secret/<namespace>/<application>/<name>}. It is never polled: the
 * transaction that changes it also writes the values of the items that refer to it.
 *
 * <h2>Design</h2>
 *
 * <p>Versions hold references. Their values are in one {@link dev.roster.server.config.secret.ReferenceValues} record per item,
 * so readers never wait for a store, and a rollback gets today's password. A rotation rewrites that record, and clients get the
 * same version again with a higher revision.
 *
 * <p>Compares order polls and writes. Each reads the record before it calls the store, and commits only if the record is
 * unchanged, so a slow response or a deposed leader cannot bring back an old value.
 *
 * <p>These alternatives were rejected:
 * <ul>
 * <li>A new version for each rotation. It would push real changes out of the history, outdate open change sets, collide with
 *     gray releases, and be what an undo reverts.
 * <li>Reading the store for each client. Its outage would stop every application that starts.
 * <li>One record per secret. Every read would have to check the access rules, and every watch to follow changing keys.
 * </ul>
 */
@NullMarked
package dev.roster.server.config.reference;

import org.jspecify.annotations.NullMarked;
