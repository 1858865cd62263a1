/**
 * Nacos' naming service on the registry: connection-bound, heartbeat and persistent instances, lookups, and pushes.
 *
 * <h2>Names and instances</h2>
 *
 * <p>Names with {@code --} in {@code DEFAULT_GROUP}, and namespace ids such as {@code Dev_1} and {@code default}, also
 * get a hash. A namespace's hashed name works as an id, and lists show it unless the namespace was created through the
 * open API.
 *
 * <p>The metadata {@code preserved.heart.beat.interval}, {@code preserved.heart.beat.timeout} and
 * {@code preserved.ip.delete.timeout} change the times of beats. Members do not check loopback addresses unless
 * {@code roster.check.allowed-addresses} names them. A member without a leader for 15 s sends its gRPC clients to
 * another.
 *
 * <p>{@code enabled=false} is the status {@code out_of_service}. Lookups leave out such instances, and those that start
 * or drain. The metadata {@code secure}, {@code zone} and {@code version} set the fields of these names. The protection
 * threshold is that of the service's definition. For clients of Nacos it holds when the healthy share of the clusters
 * asked for is at or below it; 0 switches it off.
 *
 * <h2>Pushes</h2>
 *
 * <p>Clients 2 and 3 get the latest state of a service after each change. A push is repeated every 3 s until it is
 * acknowledged, and after 20 s the connection is ended. {@code fuzzyWatch} reports added and removed services.
 *
 * <p>Clients 1.4 poll every 10 s and get changes by UDP, at a port from 1024 on. The datagram is not encrypted, is sent
 * once, and goes to the address that has polled, whatever {@code clientIP} says. Behind a proxy or NAT these clients
 * only poll.
 *
 * <h2>Differences from Nacos</h2>
 * <ul>
 * <li>An update of an instance changes the weight, {@code enabled} and entries of metadata that it names, and keeps the
 *     rest. It holds until the instance is removed or registers with other values. Updates and deregistrations reach
 *     only instances that came by Nacos.
 * <li>A {@code PUT} for an absent instance of a known service applies if the instance registers within five minutes.
 *     The last one counts.
 * <li>A namespace need not be created, and only an empty one can be deleted. Renaming or deleting a created one needs
 *     {@code editor} on all of it. Its {@code quota} and {@code configCount} are not reported.
 * <li>A service may have ephemeral and persistent instances. One that was never created or updated is removed with its
 *     last instance.
 * <li>A batch is checked as a whole, and then stored one instance after the other.
 * <li>Not served: Nacos' console, users and roles; settings of clusters and their checks; setting health by hand; batch
 *     changes of metadata; lists of clients and subscribers; locks; the AI registry; the address server. They get 404,
 *     or error 302 by gRPC.
 * <li>A service with a selector is rejected, and a selector in a listing is ignored.
 * </ul>
 *
 * <h2>Limits</h2>
 * <ul>
 * <li>name of a service, a group, a cluster: 512, 128, 63 characters
 * <li>metadata of an instance: about 64 KiB
 * <li>updates that wait for their instances: 1,000 of 8,192 characters each; further ones get 404
 * <li>created namespaces: 1,024
 * <li>namespaces in which a member is asked for services; each counts until five minutes after its last lookup or
 *     subscriber: 1,024; empty ones only among the first 256
 * </ul>
 *
 * <p>A connection that registers or subscribes counts as one stream, and what is kept for it counts against
 * {@code roster.protocol.max-memory}.
 */
@NullMarked
package dev.roster.server.protocol.nacos.naming;

import org.jspecify.annotations.NullMarked;
