/**
 * Eureka's REST API, as Spring Cloud Netflix 5 serves it. Its instances are ordinary instances of the registry, with
 * what only Eureka knows in their origin. Writes go through {@code Registrar}. Reads come from the registry's index:
 * {@code Reads} decides whether to serve them, {@code Listings} builds the content, and {@code ResponseCache} caches
 * the bytes.
 *
 * <h2>Instances</h2>
 * <ul>
 * <li>{@code app}: the service: spelled as the VIP if they differ only in case, else in lower case. Other VIPs are
 *     known to Eureka's clients only
 * <li>{@code instanceId}: the id. A name or id that Roster would reject gets a safe form with a hash; Eureka's clients
 *     see the original
 * <li>{@code hostName}; {@code securePort} if it is enabled, else {@code port}: host and port
 * <li>{@code leaseInfo.durationInSecs}: the TTL, at most a day. It is doubled if the heartbeat interval fits only into
 *     twice the lease
 * <li>metadata {@code zone}, {@code version}, {@code weight}, {@code tags} (with commas): zone, version, weight, tags
 * <li>everything else: the instance's origin, in the API and the console
 * </ul>
 *
 * <p>Metadata beyond the limits of an instance is kept in the origin, which holds 64 KiB, 256 metadata entries and 32
 * other VIPs; more gets 400. A weight other than 1 is shown as the metadata {@code weight}, rounded up, for
 * LoadBalancer's {@code weighted} configuration.
 *
 * <p>An instance of another origin has the name of its service as its VIP and its host as {@code ipAddr}. Its health
 * and status pages are assumed to be Actuator's, at the metadata {@code management.port} and
 * {@code management.context-path} if it has them.
 *
 * <p>Spring Cloud Gateway cannot route to a name with an underscore. So a service in a Nacos group that has one is
 * listed with hyphens: {@code PAY_GROUP--orders} is the application {@code PAY-GROUP--ORDERS}. Both names are VIPs and
 * work in reads; grants and writes take the original. It keeps the original name while the caller can see another
 * service with the same hyphenated name.
 *
 * <p>A Eureka status override outlives a new registration, unless the instance registers as {@code DOWN} or
 * {@code STARTING}. A registration alone never switches between {@code UP} and {@code OUT_OF_SERVICE}. An operator's
 * override in Roster takes precedence, and only an operator can remove it.
 *
 * <h2>Deltas and failover</h2>
 *
 * <p>Every member has the same changes, so a client may take each delta from another one. The hash that clients check
 * only counts statuses: it does not reveal that one instance has replaced another. So a member rejects a delta that may
 * not be enough:
 * <ul>
 * <li>The member lacks changes of the last three minutes: after its start, or after some 15,000 changes in that time.
 *     Response: 403. The client: fetches everything.
 * <li>The caller has not polled this member for 135 s, or its rights have changed; also every half hour. Response: 403
 *     for 40 s. The client: fetches everything.
 * <li>The member has no leader. Response: 503. The client: asks the next member, else keeps its copy.
 * </ul>
 *
 * <p>A caller is a user or token at one address. One that has never polled this member gets a delta at once, so that
 * the clients of a failed member do not all fetch everything. If it was cut off from all members for over three
 * minutes, its copy may be wrong until its next full fetch.
 *
 * <p>A client that ignores the 403 gets a repair delta at its next poll, with all instances and all known removals.
 * eureka-js-client with {@code shouldUseDelta} gets one in place of each 403, and when it is new to a member. Its
 * deltas replace each changed application as a whole, because it applies single changes to the wrong instance.
 *
 * <p>Removals come from the store's history, which survives restarts: the last 15,000 or so changes of instances,
 * within the last 200,000 writes or 128 MiB. Restart such a client after a longer absence, after a restore from a
 * backup, or when it has lost the right to read a service.
 *
 * <p>A member that loses its leader still serves other reads from its replica, so applications can start. A client that
 * never asks for deltas may stay with such a member until it reconnects, which takes about 20 minutes. A member that
 * has just started returns 503 until it has caught up.
 *
 * <p>Writes and heartbeats need a leader. Clients take them to the next member, but may give up on a removal: that
 * instance ends with its lease.
 *
 * <h2>Differences in responses</h2>
 *
 * <p>{@code BesideEurekaIT} sends the same requests to the server of Spring Cloud Netflix and to Roster. Apart from
 * order, only this differs:
 * <ul>
 * <li>times: {@code lastRenewalTimestamp} and {@code lastUpdatedTimestamp} tell the last registration or change of
 *     status; {@code evictionTimestamp} is 0; {@code serviceUpTimestamp} is when it last became healthy, else when it
 *     registered. Reason: heartbeats and removed instances are not stored.
 * <li>{@code versions__delta}: a revision of the store. Reason: members have no counter of their own.
 * <li>{@code actionType}: may be {@code MODIFIED} for {@code ADDED}, and the reverse. Reason: clients treat them alike.
 * <li>texts of errors: name the field and what is expected.
 * <li>a status or timestamp that cannot be read: 400 for 500. Reason: it is the caller's mistake.
 * <li>one instance in XML: has its real status, where Eureka says {@code DOWN} for {@code OUT_OF_SERVICE} and
 *     {@code UNKNOWN}. Reason: all other responses have it too.
 * <li>a VIP in another case: is found. Reason: clients ignore case in their own copy.
 * </ul>
 */
@NullMarked
package dev.roster.server.protocol.eureka;

import org.jspecify.annotations.NullMarked;
