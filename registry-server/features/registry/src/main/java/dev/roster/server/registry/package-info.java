/**
 * The service registry: services, their instances, addresses and TTLs.
 *
 * <p>Offers {@link dev.roster.server.registry.ServiceCatalog}, {@link dev.roster.server.registry.ServiceDefinitions},
 * {@link dev.roster.server.registry.InstanceHealth}, {@link dev.roster.server.registry.InstanceStates},
 * {@link dev.roster.server.registry.OperatorActions} and {@link dev.roster.server.registry.HostMaintenances} to edges,
 * and {@link dev.roster.server.registry.RegistryView} and {@link dev.roster.server.registry.RegistryChanges} to code
 * that reads several features at one revision. Knows no HTTP, no configuration and no clock except for timestamps in
 * records: the store's leases decide whether an instance is alive.
 *
 * <p>Keys, below {@code registry/<namespace>/}:
 *
 * <ul>
 *   <li>{@code <service>!} the definition of a service, if it has one;
 *   <li>{@code <service>!<id>} an instance, attached to a lease unless it is persistent.
 * </ul> and beside it {@code registry-hosts/<namespace>/<host>} as long as a host is in maintenance, and
 * {@code registry-reports/<namespace>/<service>!<id>!<check>}, empty and attached to a lease, while a check's report is
 * valid. {@code registry-unhealthy/<namespace>/<service>!<id>} takes the place of an
 * {@linkplain dev.roster.server.registry.UnhealthyInstances unhealthy} or
 * {@linkplain dev.roster.server.registry.SuspectedInstances suspected} instance,
 * {@code registry-details/<namespace>/<service>!<id>} holds {@linkplain dev.roster.server.registry.SelfReports what
 * an instance reports about itself},
 * {@code registry-overrides/<namespace>/<service>!<id>} a {@linkplain dev.roster.server.registry.RememberedOverride
 * remembered drain or weight},
 * {@code registry-deferred/<namespace>/<service>!<id>} an {@linkplain dev.roster.server.registry.DeferredUpdates update
 * that waits for its instance}, and
 * {@code registry-known/<namespace>/<service>!} marks a {@linkplain dev.roster.server.registry.KnownServices service
 * that has had an instance}. {@code registry-leases/<id>} marks a
 * {@linkplain dev.roster.server.registry.SharedLease shared lease}.
 *
 * <p>The byte before the id is an exclamation mark because it sorts before every character of a name: so the order of
 * keys is the order of service names ({@code orders} before {@code orders-archive}) and a page of services needs no
 * sorting. The values are records of {@link dev.roster.server.store.ValueWriter}, described where they are written.
 *
 * <p>Limits: names as {@link dev.roster.server.registry.name.ServiceName} and {@link dev.roster.server.registry.name.InstanceId}
 * say, records as {@link dev.roster.server.registry.instance.Endpoint}, {@link dev.roster.server.registry.instance.Traits} and
 * {@link dev.roster.server.registry.ServiceDefinition} say,
 * {@link dev.roster.server.registry.ServiceCatalog#MAX_INSTANCES} instances of a service.
 *
 * <h2>Unhealthy instances and instance reports</h2>
 *
 * <p>An unhealthy application is stored under its own prefix, unless it is offered as the last resort. The status down would not do: released clients
 * apply protection thresholds themselves, and would call it.
 *
 * <p>A report has its own route and key, since metadata would send each change to every subscriber. In memory it would
 * be lost on a restart. Versions and property states are not part of it, or each publication would cost a write per
 * instance.
 * <ul>
 * <li>When does it end? With the lease of the instance or of its unhealthy record. Persistent instances and those of
 *     other protocols cannot report.
 * <li>What about a successor with the same id and lease? The record holds the instance's {@code start-time}, and is
 *     shown only while that is the same.
 * <li>What does it cost? No write if it equals the stored one. Healthy components carry no details, since those change
 *     all the time.
 * <li>How large is it? 64 components, 10 reasons, 100 services, 20 items; the rest is counted. At most one for each
 *     instance.
 * <li>Who sees it? Readers of the service. Reasons are for its editors; a service or item is named only to its own
 *     readers.
 * <li>Secrets? The starter masks the values of credentials in its environment; starter and server mask what looks like
 *     one. Reasons can be switched off.
 * </ul>
 */
@NullMarked
package dev.roster.server.registry;
import org.jspecify.annotations.NullMarked;
