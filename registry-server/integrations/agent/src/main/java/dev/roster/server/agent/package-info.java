/**
 * The agent: a per-host process that uses the servers' API like any client. It has no store and makes no access
 * decisions. This package holds shared types; {@code boot.AgentProgram} wires the parts.
 *
 * <h2>Design</h2>
 *
 * <p>The agent passes each request on with the caller's own credentials. It keeps the last response for each token, and
 * gives it back only to that token, only while no server answers, and marked by {@code Roster-Stale} and {@code Age}.
 * <ul>
 * <li>A response is encrypted by a key that follows from the token, in memory and on disk. Tokens are never written
 *     down.
 * <li>Passwords have no cache. It would let an attacker guess them without the servers' limit on failed log-ins.
 * <li>The agent asks the servers now and then whether each token holds, with which rights and until when. A rejection,
 *     other rights or the token's end remove its responses.
 * <li>The agent's own token serves DNS, registration and files. Callers without credentials get a token only if a
 *     setting names one.
 * <li>A stream is passed on as it is, and its events keep the responses current. A snapshot from the cache has revision
 *     0, because its parts are of different revisions: a client that resumes from it misses nothing. Such a stream ends
 *     when a server answers again.
 * <li>Local checks are registered as checks with a time to live, and reported. The servers know of an agent only what
 *     it reports.
 * <li>Consul's and etcd's requests go to the servers' ports for those protocols, past the same guards. A server parses
 *     and authorizes a Consul registration, and its response assigns the checks: see
 *     {@link dev.roster.server.registry.instance.AgentChecks}.
 * </ul>
 *
 * <p>Rejected alternatives: One copy by the agent's token, filtered for each caller would need a second implementation
 * of rights, gray releases and secrets, and a powerful token on every host. Answering from the cache while the servers
 * are there would save requests, but a revoked token would go on working, and reads would miss the audit log.
 *
 * <p>What a token never asked for on this host is not there in an outage. DNS has no callers, so it keeps a whole
 * namespace. Only merged streams take load off the servers. A file of the cache that cannot be read is dropped, so its form
 * needs no data version.
 */
@NullMarked
package dev.roster.server.agent;

import org.jspecify.annotations.NullMarked;
