/**
 * Temporary log levels. {@code log-levels/<namespace>/<service>!<id>} holds those of one instance, under a lease.
 * The key without an id holds those for all instances of the service.
 *
 * <h2>Design</h2>
 *
 * <p>DEBUG can print secrets, so a level must end even if Roster is unreachable. The server never calls the
 * application.
 * <ul>
 * <li>record: one key for each instance under {@code log-levels/}, with all its levels. It has a lease, so a leader of
 *     any version removes it. Leases can be extended, so readers also skip levels past their end
 * <li>support: the instance's metadata has {@code roster.log-levels}: {@code enabled} or {@code disabled}. Without the
 *     entry the instance cannot do it. The server accepts a level only for {@code enabled}
 * <li>subscription: the header {@code Roster-Log-Levels-For} on the instance's watch stream.
 *     It needs the right to register the service; without that right the stream works, but has no levels
 * <li>delivery: the event {@code log-levels}, only on such a stream: at its start and after each change. It has the
 *     whole list, with an id and the remaining time of each level
 * <li>end: the instance adds the remaining time to its monotonic clock, on a thread that does no I/O. A later event can
 *     only shorten that. An id that has ended is never applied again
 * <li>confirmation: the instance reports {@code active}, {@code failed} or {@code ended} by id. The response has the
 *     list again, which corrects an event that was delayed. A level that is ended early or replaced stays listed as
 *     {@code ending} until the instance confirms
 * <li>all instances: a level of the service is added to each instance's list when that is read, so one write reaches
 *     them all, also those that start later. An instance's confirmation is a copy in its own record
 * </ul>
 *
 * <p>An application that watches nothing opens a stream for levels alone. A member that has half of its streams in use
 * rejects that. The client tries again every minute, and neither its log nor its health shows it. A member at its limit
 * ends such a stream to make room for another watch.
 *
 * <p>Rejected alternatives: A gray release of {@code logging.level} needs the server to end it, and an application that
 * imports configuration. A field of the instance would wake every consumer and show it to them. An end time would
 * depend on the application's clock.
 *
 * <p>An instance that restarts with the same id applies the level for the remaining time; until it reports, the level is
 * {@code pending}, since a confirmation is stored with the registered {@code start-time}. A report can precede the
 * registration, so active levels are confirmed again every 30 seconds. A level that the logging system fails to end stays
 * active, and is tried again every 3 seconds.
 */
@NullMarked
package dev.roster.server.loglevel;

import org.jspecify.annotations.NullMarked;
