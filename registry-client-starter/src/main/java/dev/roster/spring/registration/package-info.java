/**
 * Being found: Spring Cloud's {@code ServiceRegistry} and {@code Registration}, and the registration of the application from when
 * it is ready until it stops, as its health says.
 *
 * <p>Offers users {@link dev.roster.spring.registration.RosterRegistrationCustomizer}, and
 * {@link dev.roster.spring.registration.RegistrationState} to whoever shows how it stands.
 *
 * <h2>Address</h2>
 *
 * <p>A wildcard in {@code server.address} is skipped. Startup fails if the address is
 * <ul>
 * <li>a name that no URI takes, such as {@code orders_app}
 * <li>an IPv6 link-local address, or one with a zone, such as {@code fe80::1%eth0}
 * <li>a loopback address, unless one of the two {@code roster.discovery} properties names it or all addresses of Roster
 *     are on loopback
 * </ul>
 *
 * <h2>Health and lifecycle</h2>
 * <ul>
 * <li>Registration starts last and stops first. The instance registers again when Roster has lost it, or was
 *     unreachable for a whole TTL.
 * <li>An exception or a timeout counts as a failed health check. An application that is ready but fails its first check is listed as
 *     unhealthy immediately.
 * <li>An indicator's message is its detail {@code error}, or else all its details. A change of the message alone is
 *     reported once a minute.
 * <li>Each change of the health is published as an {@code ApplicationHealthChangedEvent}.
 * <li>Indicators only count while Actuator's {@code health} endpoint is available, which it is unless
 *     {@code management.endpoints.web.exposure} leaves it out.
 * <li>All of the application's health counts, except for its view of Roster and of its configuration ({@code roster},
 *     {@code discoveryComposite}, {@code reactiveDiscoveryClients}, {@code refreshScope}) and of other registries
 *     ({@code consul}, {@code nacosDiscovery}, {@code nacosConfig}).
 * <li>An unhealthy instance drains as at shutdown, but keeps serving. Heartbeats continue during a drain. If Roster is
 *     unreachable, the drain waits for no subscriber.
 * <li>The final delay needs 500 ms because callers evict LoadBalancer's cache twice, 200 ms apart.
 * </ul>
 *
 * <h2>Instance report</h2>
 *
 * <p>The report is sent within two seconds of a change, and once a minute. A rejection is
 * logged once. Its health tree is the result of the registration's own health check, or of the configured group;
 * without that check there is none. Only indicators that are not {@code UP} have a reason. The starter masks the
 * values, of 4 characters or more, of properties whose names end in {@code password}, {@code secret}, {@code token},
 * {@code key} or the like. Imports are reported unless {@code roster.config.reports.enabled=false}.
 */
@NullMarked
package dev.roster.spring.registration;

import org.jspecify.annotations.NullMarked;
