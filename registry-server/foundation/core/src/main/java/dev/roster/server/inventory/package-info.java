/**
 * Protocol clients and agents. Each member keeps them in memory, and a listing merges what all members know.
 *
 * <h2>Design</h2>
 *
 * <p>Nothing is stored. Each member remembers what it has seen, and the member that serves a listing asks the others.
 * <ul>
 * <li>A protocol client is a user at an address. A member keeps it for 15 minutes after its last call, and while it has
 *     a stream. It keeps 2,000 for each protocol, and reports when it had to leave some out.
 * <li>An agent sends {@code POST /api/v1/agents/report} with its own token: every 30 s, sooner after a change, and when
 *     it stops. The report has host, port, version and numbers. It has no names of services or files and no error
 *     texts, which a reader's grants might hide.
 * <li>A report is kept under user, host and port, so no user can replace another's. A member keeps 5,000 for a day.
 *     When it is full, the user with the most loses the oldest, and the listing says so. Of an agent that has reported
 *     to several members, the newest report counts.
 * <li>Members ask under the subjects {@code inventory/protocols} and {@code inventory/agents}, with an empty request.
 *     Readers ignore bytes after the known fields. Concurrent callers share the request to a member.
 * <li>Every listing names all members with their status.
 * <li>What a protocol client reads is kept in the same way, and asked for under {@code inventory/readers} and
 *     {@code inventory/reads}. It stays apart from acknowledgements and delivery reports, so that neither a drain nor a
 *     gray release depends on a client that cannot confirm anything.
 * <li>A report needs any role, and does not count as a use of that role. Both listings need the role {@code reader} in
 *     all namespaces.
 * </ul>
 *
 * <p>Rejected alternatives: Reports in the store would survive a restart, but cost a write for each agent twice a
 * minute, and come back from a backup as if they were current.
 *
 * <p>A member that restarts forgets stopped agents; running ones are back within 30 s. An agent without a token of its
 * own is not listed, unless security is off. Several processes of one user on one host are one client.
 */
@NullMarked
package dev.roster.server.inventory;

import org.jspecify.annotations.NullMarked;
