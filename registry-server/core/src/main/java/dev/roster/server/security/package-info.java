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
 *   <li>{@code security/grant/<holder>/<namespace>}: a grantee's grants in a namespace
 *   <li>{@code security/granted}: written with every change of rights
 * </ul> Access is decided in one place, {@link dev.roster.server.security.Caller#require}.
 */
@NullMarked
package dev.roster.server.security;

import org.jspecify.annotations.NullMarked;
