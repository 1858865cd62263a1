/**
 * Authentication and authorization: users, tokens, roles, access checks and the audit log.
 *
 * <p>Edges turn credentials into a {@link dev.roster.server.security.Caller} through
 * {@link dev.roster.server.security.Authenticator}; features receive the caller. Nothing here knows HTTP or Spring;
 * state is kept in the replicated store, so that a revoked token is rejected by every member as soon as the member has
 * applied the revocation.
 *
 * <p>Keys, all owned by this package:
 *
 * <ul>
 *   <li>{@code security/user/<name>}: a user with role and password hash
 *   <li>{@code security/token/<SHA-256 of the secret, in hexadecimal>}: a token; the secret is not stored
 *   <li>{@code security/issued/<user>/<token>/<token>}: which token issued which
 *   <li>{@code security/group/<name>}, {@code security/member/<user>/<group>}: groups, and the groups of a user
 *   <li>{@code security/application/<namespace>:<name>}: an application identity
 *   <li>{@code security/grant/<holder>/<namespace>}: a grantee's grants in a namespace, or on a pattern
 *   <li>{@code security/account/<id>}, {@code security/account-name/<name>}: external accounts, and their names
 *   <li>{@code security/block/<id>}, {@code security/same-person}: blocks, and the rule that links accounts
 *   <li>{@code security/granted}: written with every change of rights
 * </ul> Access is decided in one place, {@link dev.roster.server.security.Caller#require}.
 *
 * <h2>Accounts</h2>
 *
 * <p>Change sets, tokens, locks and the audit log store caller names. Instead of adding a provider's id to each of
 * these formats, a name is bound to the first {@link dev.roster.server.security.Account} that uses it, and a later
 * holder gets a suffix. So the audit log never has one name for two people.
 *
 * <h2>Grants</h2>
 *
 * <p>A check always takes a role and a place, so a feature that omits the place does not compile. Edges only check for
 * the role somewhere in the path's namespace, or everywhere if the path has none, so an overlooked handler is too
 * strict rather than too open.
 * <ul>
 * <li>Grants are stored by holder, because every request needs all of its caller's grants.
 * <li>Every change of rights writes one key, which invalidates cached rights and notifies streams.
 * <li>Lists omit what is denied, and everything else fails, because partial configuration would look complete.
 * <li>The role admin always covers a whole namespace.
 * </ul>
 *
 * <p>A policy language would make it hard to tell who may do what. Roles built from single operations would change with
 * every release.
 *
 * <p>The kind {@code all} exists only in requests, and needs a name. It is stored as four grants, on {@code services},
 * {@code items}, {@code keys} and {@code kv}. It does not cover kinds that a later release adds, so rights never grow by
 * an upgrade. Names match literally: {@code orders-*} covers the key {@code orders-eu/db}, but not {@code /orders-eu/db}.
 */
@NullMarked
package dev.roster.server.security;

import org.jspecify.annotations.NullMarked;
