/**
 * The registry while instances and members die, with real processes: who is protected, who checks, what streams tell.
 *
 * <h2>Fault tests here and in the package walkthrough</h2>
 * <ul>
 * <li>{@code MassFailureIT}: silences a third of 300 instances, fails a third of 30 checks, kills a member and then a
 *     leader. Expects: the end of leases is held back until {@code max-hold} is over; the other members take over the
 *     checks of the dead one; healthy instances stay as they are. By default: one leader. Longer:
 *     {@code -Droster.mass-failure.kills=20}.
 * <li>{@code RegistryWatchIT}: changes instances by 32 clients, kills leaders, restarts members. Expects: streams that
 *     resume at other members miss and repeat nothing. By default: 5,000 changes, one leader. Longer:
 *     {@code -Droster.registry-watch.changes=1000000 -Droster.registry-watch.instances=200}.
 * <li>{@code RollingUpgradeIT}: upgrades three members from each release by {@code cluster upgrade}, and takes them
 *     back; kills some meanwhile. Expects: the same, with leaders of both versions; instances with heartbeats stay, a
 *     lock has one holder, no call between two applications fails. By default: there and back, no kills. Longer:
 *     {@code -Droster.upgrade.rounds=2 -Droster.upgrade.kills=2}.
 * <li>{@code OutageIT}: kills all servers; meanwhile one application runs on, one is restarted and one starts for the
 *     first time. Expects: every call is answered with 200; afterwards all applications are registered and configured.
 *     By default: one server, as long as two starts take. Longer:
 *     {@code -Droster.outage.seconds=600 -Droster.outage.members=3}.
 * <li>{@code KilledInstanceIT}: kills one of two instances under load. Expects: no call reaches it once discovery has
 *     let go of it. By default: once. Longer: {@code -Droster.killed-instance.cached=true}: beside a caller with
 *     LoadBalancer's own cache.
 * <li>{@code RollingRestartIT}: restarts two instances in turn under load. Expects: every call is answered with 200,
 *     without retries. By default: once around. Longer: {@code -Droster.rolling-restart.rounds=20}.
 * </ul>
 */
@NullMarked
package dev.roster.system.registry;

import org.jspecify.annotations.NullMarked;
