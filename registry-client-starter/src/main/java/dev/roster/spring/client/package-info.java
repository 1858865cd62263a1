/**
 * The connection: auto-configuration of the {@link dev.roster.client.RosterClient} that all other packages use, from
 * {@code roster.client.*}, with TLS by SSL bundles; and what a native image has to know of it.
 *
 * <p>Offers users {@link dev.roster.spring.client.RosterClientCustomizer}; offers other packages a client before there are beans,
 * and the application's name. Must not know what the client is used for.
 *
 * <h2>Connection</h2>
 * <ul>
 * <li>The client stays with one address while it works. A failed address is avoided for 1 s at first, and 30 s at most.
 * <li>It sends the last revision that it has seen, and leaves a member that is behind. If all members are behind for 10
 *     s, it assumes a restore from backup.
 * <li>One stream carries all watches, and resumes where it broke. Roster sends something every 10 s, and the client
 *     reconnects after 30 s of silence. The subscriber name is the instance's id, or {@code <service>:<id>} if that id
 *     could be ambiguous.
 * <li>During an outage, stream and registration are retried at least every 4 s. A successful heartbeat reopens the
 *     stream immediately.
 * <li>Only one of {@code token}, {@code token-file} and {@code username} may be set. While a token file is unreadable,
 *     the last token stays in use.
 * <li>A proxy must let the stream stay open.
 * <li>With {@code spring.threads.virtual.enabled=true}, listeners, refreshes and health checks run on virtual threads.
 *     Heartbeats, sessions and the stream keep platform threads, so that an application with busy carrier threads stays
 *     registered.
 * <li>A setup error, such as a missing token file, stops an application that requires configuration and has no last
 *     good copy. Any other application logs it and retries. JSON in {@code roster.client.token} always stops the start.
 * </ul>
 *
 * <h2>Token renewal</h2>
 *
 * <p>Renewal is retried until the token expires. The token file keeps its permissions, and a token that another process
 * writes there wins. A stopped application renews nothing, so a token's lifetime should be at least twice the longest
 * pause. An instance holds up to two valid tokens, and an application up to 1,000. Programs without Spring call
 * {@code RosterClient.keepToken()}.
 *
 * <p>The log, the health detail {@code tokenWarning} and a meter warn in these cases. The log repeats a warning
 * whenever half of the remaining time has passed, and the console shows the first two.
 * <ul>
 * <li>The token is not renewable: in the last third of its lifetime, at most 14 days before it expires.
 * <li>The renewal period ends: 14 days before.
 * <li>Renewal fails: in the last third of the lifetime.
 * <li>The new token is only in memory: from the first renewal.
 * </ul>
 */
@NullMarked
package dev.roster.spring.client;

import org.jspecify.annotations.NullMarked;
