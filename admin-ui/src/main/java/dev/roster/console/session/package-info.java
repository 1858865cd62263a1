/**
 * Who is at the browser.
 *
 * Purpose: signing in (a password becomes a token, which the server stores encrypted with a key from the cookie), signing
 * out and expiry (the token is revoked), and what surrounds both: cookies, CSRF, content security policy. Offers
 * {@link dev.roster.console.session.ConsoleUser}; a controller takes it, or {@link dev.roster.console.gateway.Api} in its
 * name, as a parameter.
 *
 * There is no session before somebody has signed in: the CSRF token is in a cookie, the wanted page in a parameter. So
 * strangers cannot fill the memory of a server, and a form survives the end of a session.
 *
 * Must not know: features, layout.
 *
 * <p>The session cookie is {@code HttpOnly}, {@code SameSite=Strict}, and {@code Secure} behind HTTPS. The content
 * security policy allows no inline script and no other origin. Flash messages and uploaded archives travel with the
 * browser, encrypted, so any member can serve the next request. For 10 seconds after a form, a member catches up with
 * the leader before rendering, so users see their own change; without a quorum it gives up after 2 seconds.
 *
 * <h2>Design</h2>
 *
 * <p>A session must work on every member, during a rolling upgrade and without a quorum. Its token must not be readable
 * in the Raft log or return with a backup. The cookie is 256 random bits. The console derives a handle and an AES-GCM
 * key from it ({@code SessionSecret}), encrypts the session and stores it through the API
 * ({@code /api/v1/console-session}). The server keeps it under the hash of the handle ({@code ConsoleSessions}).
 * <ul>
 * <li>The keys are below {@code cluster/restore/}, which every release leaves out of backups. A restore replaces the
 *     state, so it ends all sessions.
 * <li>Each request reads the session from the member's replica, and waits for a read barrier only if it is not there. A
 *     member that is cut off learns of a sign-out as late as of a revoked token.
 * <li>A member remembers uses in memory and stores them ten times per idle timeout, so a session lives on without a
 *     quorum. The leader deletes idle sessions and revokes their tokens.
 * <li>A provider may take a refresh token only once. So a console locks the session for the refresh. Without a quorum
 *     it refreshes anyway and stores the result later; if two members do that, such a provider ends the session.
 * <li>The console process keeps a copy for when the server cannot be reached, and repeats a sign-in or sign-out until
 *     the server confirms it. If the server refuses to store a session, as it does when the limits below are
 *     reached, the session works in that process only. Until a session is stored, only that process can end it.
 * <li>sessions of one user: 100 and 256 KiB; beyond that the least recently used end
 * <li>one session, all sessions: 48 KiB, 24 MiB; open ones may grow to 32 MiB
 * <li>age of a session: 7 days; 12 hours with a password, as its token
 * </ul>
 *
 * <p>Rejected alternatives:
 * <ul>
 * <li>Everything in an encrypted cookie. A provider's tokens exceed what a cookie and nginx's default header buffer
 *     hold. Signing out would still need a stored list, and a standalone console a shared key.
 * <li>Encrypt with the master key. The log and that key would then give every session, and a standalone console has no
 *     such key.
 * <li>Spring Session. Its repositories need a database or Redis, and keep attributes readable there.
 * </ul>
 */
@NullMarked
package dev.roster.console.session;

import org.jspecify.annotations.NullMarked;
